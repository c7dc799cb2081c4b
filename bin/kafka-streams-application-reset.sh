#!/bin/sh
# Apache Kafka's kafka-streams-application-reset.sh: the same flags, the same lines.
set -eu
exec "$(dirname -- "$(readlink -f -- "$0")")/naru" kafka-streams-application-reset "$@"
