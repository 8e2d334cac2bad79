#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# One script for all of Kafka's tools, by the name that it is called with.
set -eu

case $(basename "$0") in
kafka-topics.sh) main=TopicCommand ;;
kafka-consumer-groups.sh) main=consumer.group.ConsumerGroupCommand ;;
kafka-configs.sh) main=ConfigCommand ;;
kafka-acls.sh) main=AclCommand ;;
kafka-get-offsets.sh) main=GetOffsetShell ;;
kafka-transactions.sh) main=TransactionsCommand ;;
esac
# A script of grants runs a tool dozens of times, and each run mostly loads classes.
archive=/tmp/$main.jsa
[ -s "$archive" ] && sharing=SharedArchiveFile || sharing=ArchiveClassesAtExit
exec java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xlog:disable "-XX:$sharing=$archive" -cp '/opt/kafka/libs/*' \
    "org.apache.kafka.tools.$main" "$@"
