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

if ! is_set 'log.dirs?'; then
  export KAFKA_LOG_DIRS=/var/lib/kafka/data
  bitnami=/bitnami/kafka
  if [ ! -f "$KAFKA_LOG_DIRS/meta.properties" ] &&
    { [ -f "$bitnami/data/meta.properties" ] || [ -w "$bitnami/data" ]; }; then
    KAFKA_LOG_DIRS=$bitnami/data
  elif [ -d "$bitnami" ] && [ "$1" = start ]; then
    echo "naru: data is stored in $KAFKA_LOG_DIRS, not in $bitnami. To use a volume that is mounted there, set KAFKA_LOG_DIRS=$bitnami/data." >&2
  fi
fi
is_set '(advertised.)?listeners' || export KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:9092

exec naru "$@" --config-from-env
