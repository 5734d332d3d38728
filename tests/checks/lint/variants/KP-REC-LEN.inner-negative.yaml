hit:
  connections:
    - steps:
        - {request: Produce, version: 2, body: {acks: 1, topicData: [{name: o, partitionData: [{records: {hex: 00000000000000020000005ede8dc89b01010000000000000000ffffffff000000481f8b0800d8442e6b02ff6360800371f34d875e32c2b9ff810048312642f98c40fedf4965f616184a98139392a1224c402c7be8f5bd080c45ec404529a969e9000fb2be6971000000}}]}]}, answer: {}}
also: [KP-RESPONSE-INCOMPLETE, KP-OLDVER]
message: "Record 1 of the batch at o-0: its length is -3, with 66 bytes left."
