#!/bin/bash
# SPDX-License-Identifier: MIT
# broker_jars.sh FOLDER [VERSION]: fetches the jars of a Kafka broker with Maven, unless FOLDER has them already, and
# prints the folder that they are in. They include the Java client.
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
  # An interrupted download must not look complete.
  mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=incomplete >&2
  mv incomplete lib
fi
echo "$PWD/lib"
