#!/bin/bash
# SPDX-License-Identifier: MIT
# broker.sh FOLDER [VERSION]: runs an empty Kafka broker on 127.0.0.1:19492 until it is interrupted.
set -eu
jars=$("$(dirname "${BASH_SOURCE[0]}")/../../../conformance/interop/broker_jars.sh" "$@")
cd "$jars/.."

cat >server.properties <<END
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:19493
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://127.0.0.1:19492,CONTROLLER://127.0.0.1:19493
log.dirs=data
log.cleaner.dedupe.buffer.size=2097152
offsets.topic.num.partitions=1
offsets.topic.replication.factor=1
group.initial.rebalance.delay.ms=0
END

rm -rf data
java=(java -Xmx400m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp 'lib/*')
"${java[@]}" kafka.tools.StorageTool format --config server.properties --cluster-id AAAAAAAAAAAAAAAAAAAAAg
exec "${java[@]}" kafka.Kafka server.properties
