#!/bin/sh
# Apache Kafka's kafka-e2e-latency.sh: the same flags, the same lines.
set -eu
exec "$(dirname -- "$(readlink -f -- "$0")")/naru" kafka-e2e-latency "$@"
