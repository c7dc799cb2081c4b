#!/bin/sh
# Apache Kafka's kafka-console-share-consumer.sh: the same flags, the same lines.
set -eu
exec "$(dirname -- "$(readlink -f -- "$0")")/naru" kafka-console-share-consumer "$@"
