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

is_set 'log.dirs?' || export KAFKA_LOG_DIRS=/var/lib/kafka/data
is_set '(advertised.)?listeners' || export KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:9092

exec naru "$@" --config-from-env
