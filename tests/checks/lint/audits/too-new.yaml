# The client asks for versions and then ignores them, although its other connections stay within the range.
connections:
  - steps:
      - {request: ApiVersions, version: 0, body: {}, answer: &offer {apiKeys: [{apiKey: 3, minVersion: 0, maxVersion: 7}]}}
  - steps:
      - {request: ApiVersions, version: 0, body: {}, answer: *offer}
      - {request: Metadata, version: 10}
    begin: 1s
  - steps:
      - {request: ApiVersions, version: 0, body: {}, answer: *offer}
    begin: 2s
