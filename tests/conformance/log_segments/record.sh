#!/bin/bash
# SPDX-License-Identifier: MIT
# record.sh WORK OUT: fills a Kafka broker on loopback, and copies its segments to OUT, each with the text that
# kafka-dump-log prints for it. The jars and the broker's whole log directory stay in WORK. Needs Java and Maven.
set -eu
here=$(dirname "$(realpath "$0")")
version=4.3.1
out=$(realpath -m "$2")
lib=$("$here/../interop/broker_jars.sh" "$1" $version)
cd "$1"
[ -d tools ] || mvn --quiet --batch-mode dependency:copy -Dartifact=org.apache.kafka:kafka-tools:$version -DoutputDirectory=tools
java=(java -Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dfile.encoding=UTF-8 -cp "$lib/*:tools/*")

cat >server.properties <<END
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:19695
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://127.0.0.1:19692,CONTROLLER://127.0.0.1:19695
log.dirs=data
log.cleaner.backoff.ms=500
metadata.max.idle.interval.ms=0
offsets.topic.num.partitions=1
offsets.topic.replication.factor=1
transaction.state.log.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
group.initial.rebalance.delay.ms=0
END
rm -rf data
"${java[@]}" kafka.tools.StorageTool format -c server.properties -t AAAAAAAAAAAAAAAAAAAAAg >format.txt
"${java[@]}" kafka.Kafka server.properties >broker.txt 2>&1 &
broker=$!
trap 'kill $broker' EXIT
timeout 200 "${java[@]}" "$here/Fill.java" 127.0.0.1:19692 data 2>fill.txt
trap - EXIT
kill $broker
wait $broker || true

for folder in data/*-[0-9]; do
  case $folder in
    */__consumer_offsets-*) decoder=(--offsets-decoder) ;;
    */__transaction_state-*) decoder=(--transaction-log-decoder) ;;
    */__cluster_metadata-*) decoder=(--cluster-metadata-decoder) ;;
    *) decoder=() ;;
  esac
  copy=$out/${folder#data/}
  mkdir -p "$copy"
  cp "$folder"/*.log "$folder/partition.metadata" "$copy"
  files=$(printf '%s,' "$folder"/*.log)
  "${java[@]}" org.apache.kafka.tools.DumpLogSegments --print-data-log "${decoder[@]}" --files "${files%,}" >"$copy.txt"
done
