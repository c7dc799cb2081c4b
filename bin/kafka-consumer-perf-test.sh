#!/bin/sh
# Apache Kafka's kafka-consumer-perf-test.sh: the same flags, the same lines.
set -eu
exec "$(dirname -- "$(readlink -f -- "$0")")/naru" kafka-consumer-perf-test "$@"
