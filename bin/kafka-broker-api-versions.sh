#!/bin/sh
# Apache Kafka's kafka-broker-api-versions.sh: the same flags, the same columns.
set -eu
exec "$(dirname -- "$(readlink -f -- "$0")")/naru" kafka-broker-api-versions "$@"
