hit:
  clientId: t1
  lose: [2, 5, 6, 9, 12, 13, 16, 19, 20]  # the server's
  connections:
    - begin: 0s
      close: open
      steps:
        - {request: Metadata, version: 12, body: {topics: [{name: o}]}, answer: {topics: [{name: o, topicId: AAAAAAAAAAAAAAAAAAAABw}]}}
    - begin: 1s
      close: open
      steps:
        - {request: Metadata, version: 12, body: {topics: [{name: o}]}, answer: {topics: [{name: o, topicId: AAAAAAAAAAAAAAAAAAAABw}]}}
    - begin: 2s
      close: open
      steps:
        - {request: Metadata, version: 12, body: {topics: [{name: o}]}, answer: {topics: [{name: o, topicId: AAAAAAAAAAAAAAAAAAAABw}]}}
options: {KP-CONN-CHURN.churn-per-minute: 2}
