# Confluent's basic.auth.user.info holds user:password. The settings that go with it hold no secret.
hit:
  steps:
    - request: IncrementalAlterConfigs
      version: 1
      body: {resources: [{resourceType: 4, resourceName: '1', configs: [{name: confluent.basic.auth.user.info, configOperation: 0, value: 'alice:sesame'}]}]}
      answer: {responses: [{resourceType: 4, resourceName: '1'}]}
miss:
  steps:
    - request: IncrementalAlterConfigs
      version: 1
      body:
        resources:
          - resourceType: 4
            resourceName: '1'
            configs:
              - {name: confluent.basic.auth.credentials.source, configOperation: 0, value: USER_INFO}
              - {name: delegation.token.max.lifetime.ms, configOperation: 0, value: '604800000'}
              - {name: sasl.oauthbearer.token.endpoint.url, configOperation: 0, value: 'https://login.example/token'}
              - {name: ssl.truststore.certificates, configOperation: 0, value: '-----BEGIN CERTIFICATE-----'}
      answer: {responses: [{resourceType: 4, resourceName: '1'}]}
