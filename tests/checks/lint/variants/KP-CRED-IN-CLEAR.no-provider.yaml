hit:
  connections:
    - steps:
        - {request: IncrementalAlterConfigs, version: 1, body: {resources: [{configs: [{name: ssl.key.password, value: '${hunter2}'}]}]}, answer: {}}
