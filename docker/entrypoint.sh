#!/bin/sh
# Runs `naru start` or `naru health` with the container's configuration, or any other command as is.
set -eu

case ${1:-} in
  # Every Compose file has plaintext listeners. The broker logs a warning for each.
  start) set -- "$@" --insecure-listen ;;
  health) ;;
  *) exec "$@" ;;
esac

file=/mnt/shared/config/server.properties
if [ -f "$file" ]; then set -- "$@" --config "$file"; fi

# Succeeds if a variable or the file sets a key that matches the pattern.
is_set() {
  env | grep -Eiq "^KAFKA_(CFG_)?$1=" || grep -Eqs "^[[:space:]]*$1[[:space:]=:]" "$file"
}

# Sets the variable $2 to the output of the command in the variable $1, as Bitnami's image does.
run_command() {
  script=$(printenv "$1") && [ -n "$script" ] || return 0
  if ! value=$(bash -c "$script") || [ -z "$value" ]; then
    echo "naru: the command in $1 failed or printed nothing. Fix it, or set $2 instead." >&2
    exit 1
  fi
  export "$2=$value"
}

run_command KAFKA_NODE_ID_COMMAND KAFKA_CFG_NODE_ID
run_command KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND KAFKA_CFG_CONTROLLER_QUORUM_VOTERS
run_command BROKER_ID_COMMAND KAFKA_CFG_BROKER_ID
run_command KAFKA_BROKER_ID_COMMAND KAFKA_CFG_BROKER_ID

own=/var/lib/kafka/data
bitnami=/bitnami/kafka

# The image has no such directory. A mount of certificates below it creates it too, without a volume.
has_bitnami_volume() {
  [ -d "${bitnami%/*}" ] || return 1
  [ -d "$bitnami/data" ] || mountpoint -q "$bitnami" || mountpoint -q "${bitnami%/*}" ||
    [ -z "$(find "${bitnami%/*}" -mindepth 1 -maxdepth 2 ! -path "$bitnami")" ]
}

# Succeeds if the image's own directory has data, and Bitnami's has no better claim.
keeps_own_data() {
  [ -f "$own/meta.properties" ] && return
  [ ! -f "$bitnami/data/meta.properties" ] && ls "$own" 2>/dev/null | grep -qvx 'lost+found'
}

# Uses a volume at Bitnami's path, unless that would abandon existing data.
select_bitnami_volume() {
  if keeps_own_data; then
    echo "naru: data is stored in $own, not in the volume at ${bitnami%/*}. To use that volume, set KAFKA_LOG_DIRS=$bitnami/data. If it has no data yet, move the data there first." >&2
  elif mkdir -p "$bitnami/data" 2>/dev/null && [ -w "$bitnami/data" ]; then
    KAFKA_LOG_DIRS=$bitnami/data
  else
    echo "naru: user $(id -u) cannot write to $bitnami/data, so data would be stored outside the volume. Run 'chown -R $(id -u)' on the volume, or mount it at $own instead. To ignore the volume, set KAFKA_LOG_DIRS=$own." >&2
    exit 1
  fi
}

if ! is_set 'log.dirs?'; then
  export KAFKA_LOG_DIRS=$own
  case " $* " in
    " health "* | *" --data-dir"[\ =]* | *" --memory "* | *[\ =]log.dirs=*) ;;
    *) if has_bitnami_volume; then select_bitnami_volume; fi ;;
  esac
fi
is_set '(advertised.)?listeners' || export KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:9092

exec naru "$@" --config-from-env
