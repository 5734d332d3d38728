# SPDX-License-Identifier: MIT
# The Java SDK reads this event.
miss:
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a value that is long enough, headers: [[ce_specversion, "1.0"], [ce_id, a], [ce_source, s], [ce_type, t], [ce_datacontenttype, text/plain]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
