hit:
  clientId: app
  connections:
    - steps:
        - {bytes: 50524f58592054435034203139322e3136382e312e312031302e302e302e39203430303020393039320d0a}
        - {request: Produce, version: 2, body: {acks: 1}, answer: {}}
      begin: 0s
    - steps:
        - {bytes: 50524f58592054435034203139322e3136382e312e322031302e302e302e39203430303020393039320d0a}
        - {request: Produce, version: 2, body: {acks: 1}, answer: {}}
      begin: 1s
count: 1
