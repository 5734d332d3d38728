#!/bin/bash
# SPDX-License-Identifier: MIT
# broker.sh FOLDER [VERSION]: runs an empty Kafka broker on 127.0.0.1:19492 until it is interrupted.
set -eu
version=${2:-4.3.1}
mkdir -p "$1/broker-$version"
cd "$1/broker-$version"

if [ ! -d lib ]; then
  cat >pom.xml <<END
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>test</groupId><artifactId>broker</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>$version</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>
</project>
END
  mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=lib
fi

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
