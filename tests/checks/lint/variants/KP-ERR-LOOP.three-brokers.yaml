hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - server: "10.0.0.2:9092"
      steps:
        - {request: Metadata, version: 4, at: 10ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 3010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 6010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 9010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 12010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 15010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 18010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 21010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
    - server: "10.0.0.3:9092"
      steps:
        - {request: Metadata, version: 4, at: 1010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 4010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 7010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 10010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 13010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 16010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 19010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 22010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
    - server: "10.0.0.4:9092"
      steps:
        - {request: Metadata, version: 4, at: 2010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 5010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 8010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 11010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 14010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 17010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 20010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
        - {request: Metadata, version: 4, at: 23010ms, body: {topics: [{name: o}]}, answer: {topics: [{name: o, errorCode: 5}]}}
message: "10.0.0.1:50000 (\"t1\") got LEADER_NOT_AVAILABLE (5) from Metadata for o 24 times in 23 s."
count: 24
