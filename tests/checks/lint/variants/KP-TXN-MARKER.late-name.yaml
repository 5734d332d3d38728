# SPDX-License-Identifier: MIT
# Markers from before and after the topic id got its name are added up.
hit:
  steps:
    - {request: Fetch, version: 13, body: {sessionEpoch: -1, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitions: [{partitionIndex: 0, highWatermark: 9, records: [{baseOffset: 0, producerId: 7, producerEpoch: 0, transactional: true, control: true, records: [{control: COMMIT}]}]}]}]}}
    - {request: Metadata, version: 12, body: {topics: [{name: orders}]}, answer: {topics: [{name: orders, topicId: AAAAAAAAAAAAAAAAAAAABw}]}}
    - {request: Fetch, version: 13, body: {sessionEpoch: -1, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitions: [{partitionIndex: 0, highWatermark: 9, records: [{baseOffset: 1, producerId: 7, producerEpoch: 0, transactional: true, control: true, records: [{control: ABORT}]}]}]}]}}
count: 2
message: "orders-0: 1 commit marker and 1 abort marker fetched, counting repeated fetches."
also: [KP-RESPONSE-IMPOSSIBLE]
