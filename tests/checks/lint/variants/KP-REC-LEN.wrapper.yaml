hit:
  connections:
    - steps:
        - {request: Produce, version: 2, body: {acks: 1, topicData: [{name: o, partitionData: [{records: {hex: 00000000000000020000005fa17d190001010000000000000000ffffffff000000471f8b0800d8442e6b02ff6360800371f34d875e32c2b9ff810048312642f92019c94965f616184a98139392a1224c402c7be8f5bd080c45ec404529a969e90001b48222710000007a7a}}]}]}, answer: {}}
also: [KP-RESPONSE-INCOMPLETE, KP-OLDVER]
message: "Record 0 of the batch at o-0: its length is 95, but its fields end 2 bytes earlier."
