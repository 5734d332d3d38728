hit:
  connections:
    - steps:
        - {request: Produce, version: 2, body: {acks: 1, topicData: [{name: o, partitionData: [{records: {hex: 00000000000000020000005f7d1ccbf401010000000000000000ffffffff000000491f8b0800d8442e6b02ff6360800371f34d875e32c2b9ff810048312642f92019e9560509410c25cc8949c9555550312620963df4fa5e04863276a0b294d4b4740069ee119873000000}}]}]}, answer: {}}
also: [KP-RESPONSE-INCOMPLETE, KP-OLDVER]
message: "Record 1 of the batch at o-0: its length is 27, but its fields end 2 bytes earlier."
