# A new connection for each request, and each ends with the client's RST.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - client: "10.0.0.1:50000"
      begin: 0ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50001"
      begin: 90ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50002"
      begin: 180ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50003"
      begin: 270ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50004"
      begin: 360ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50005"
      begin: 450ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50006"
      begin: 540ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50007"
      begin: 630ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50008"
      begin: 720ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50009"
      begin: 810ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50010"
      begin: 900ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50011"
      begin: 990ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50012"
      begin: 1080ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50013"
      begin: 1170ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50014"
      begin: 1260ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50015"
      begin: 1350ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50016"
      begin: 1440ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50017"
      begin: 1530ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50018"
      begin: 1620ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50019"
      begin: 1710ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50020"
      begin: 1800ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50021"
      begin: 1890ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50022"
      begin: 1980ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50023"
      begin: 2070ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50024"
      begin: 2160ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50025"
      begin: 2250ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50026"
      begin: 2340ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50027"
      begin: 2430ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50028"
      begin: 2520ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50029"
      begin: 2610ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50030"
      begin: 2700ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50031"
      begin: 2790ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50032"
      begin: 2880ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50033"
      begin: 2970ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50034"
      begin: 3060ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50035"
      begin: 3150ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50036"
      begin: 3240ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50037"
      begin: 3330ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50038"
      begin: 3420ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50039"
      begin: 3510ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50040"
      begin: 3600ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50041"
      begin: 3690ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50042"
      begin: 3780ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50043"
      begin: 3870ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50044"
      begin: 3960ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50045"
      begin: 4050ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50046"
      begin: 4140ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50047"
      begin: 4230ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50048"
      begin: 4320ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50049"
      begin: 4410ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50050"
      begin: 4500ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50051"
      begin: 4590ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50052"
      begin: 4680ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50053"
      begin: 4770ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50054"
      begin: 4860ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50055"
      begin: 4950ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50056"
      begin: 5040ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50057"
      begin: 5130ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50058"
      begin: 5220ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50059"
      begin: 5310ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50060"
      begin: 5400ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50061"
      begin: 5490ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50062"
      begin: 5580ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50063"
      begin: 5670ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50064"
      begin: 5760ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50065"
      begin: 5850ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50066"
      begin: 5940ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50067"
      begin: 6030ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50068"
      begin: 6120ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50069"
      begin: 6210ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - client: "10.0.0.1:50000"
      begin: 0ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50001"
      begin: 250ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50002"
      begin: 500ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50003"
      begin: 750ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50004"
      begin: 1000ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50005"
      begin: 1250ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50006"
      begin: 1500ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50007"
      begin: 1750ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50008"
      begin: 2000ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50009"
      begin: 2250ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50010"
      begin: 2500ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50011"
      begin: 2750ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50012"
      begin: 3000ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50013"
      begin: 3250ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50014"
      begin: 3500ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50015"
      begin: 3750ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50016"
      begin: 4000ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50017"
      begin: 4250ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50018"
      begin: 4500ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50019"
      begin: 4750ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50020"
      begin: 5000ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50021"
      begin: 5250ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50022"
      begin: 5500ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50023"
      begin: 5750ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50024"
      begin: 6000ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50025"
      begin: 6250ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50026"
      begin: 6500ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50027"
      begin: 6750ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50028"
      begin: 7000ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
    - client: "10.0.0.1:50029"
      begin: 7250ms
      close: reset
      steps:
        - {request: Metadata, version: 4, body: {topics: [{name: o}]}, answer: {topics: [{name: o}]}}
also: [KP-CONN-CHURN, KP-RESPONSE-IMPOSSIBLE]
