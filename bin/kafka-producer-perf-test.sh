#!/bin/sh
# Apache Kafka's kafka-producer-perf-test.sh: the same flags, the same lines.
set -eu
exec "$(dirname -- "$(readlink -f -- "$0")")/naru" kafka-producer-perf-test "$@"
