#!/bin/sh
# Apache Kafka's kafka-acls.sh: the same flags, the same sentences.
set -eu
exec "$(dirname -- "$(readlink -f -- "$0")")/naru" kafka-acls "$@"
