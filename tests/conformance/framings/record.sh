#!/bin/bash
# SPDX-License-Identifier: MIT
# record.sh WORK OUT: saves in OUT what the serializers in pom.xml write, with Apicurio Registry on loopback.
# Downloads stay in WORK. Needs Java, Maven and curl.
set -eu
here=$(dirname "$(realpath "$0")")
out=$(realpath -m "$2")
mkdir -p "$1"
cd "$1"
[ -f classpath ] || mvn --quiet --batch-mode -f "$here/pom.xml" dependency:build-classpath -Dmdep.outputFile="$PWD/classpath"
if [ ! -d registry ]; then
  mvn --quiet --batch-mode dependency:copy -Dartifact=io.apicurio:apicurio-registry-app:2.3.1.Final:tar.gz:all -DoutputDirectory=.
  tar -xf apicurio-registry-app-*.tar.gz --one-top-level=registry
fi

java -XX:TieredStopAtLevel=1 -Dquarkus.http.host=127.0.0.1 -Dquarkus.http.port=19681 \
  -jar "$(find registry -name '*-runner.jar')" >registry.txt 2>&1 &
trap 'kill $!' EXIT
url=http://127.0.0.1:19681/apis/registry/v2
curl --silent --fail --noproxy '*' --retry 120 --retry-delay 1 --retry-all-errors -o /dev/null $url/system/info
java -XX:TieredStopAtLevel=1 -cp "$(cat classpath)" "$here/Write.java" $url "$out" 2>write.txt
