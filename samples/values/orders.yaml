# SPDX-License-Identifier: MIT
# Avro and Protobuf values, and a consumer's requests to the registry. kparse craft orders.yaml -o orders.pcapng
start: 2026-01-02T03:04:05Z
connections:
  - clientId: checkout
    steps:
      - request: Produce
        version: 9
        answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}
        body:
          acks: -1
          topicData:
            - name: orders
              partitionData:
                - records:
                    - records:
                        # Written by fastavro: order 1041 of Ann for 19.99 at 03:04:05, and 1042 of Bo for 5.00 at 03:04:06.
                        - {key: order-1041, value: {hex: "0000000001a21006416e6e0407cf90b2cccaef66"}}
                        - {key: order-1042, value: {hex: "0000000001a41004426f0401f4e0c1cccaef66"}}
                        # Truncated in the name of the customer.
                        - {key: order-1043, value: {hex: "0000000001a61008436c"}}
  - clientId: billing
    client: 10.0.0.2:50000
    begin: 1s
    steps:
      - request: Produce
        version: 9
        answer: {responses: [{name: payments, partitionResponses: [{index: 0, baseOffset: 0}]}]}
        body:
          acks: -1
          topicData:
            - name: payments
              partitionData:
                - records:
                    - records:
                        # The key is the int64 1041. The value has order 1041 and method CARD.
                        - {key: {hex: "0000000000000411"}, value: {hex: "0000000002000891081001"}}
  - client: 10.0.0.3:50000
    server: 10.0.0.8:8081
    begin: 2s
    steps:
      - bytes: {text: "GET /schemas/ids/1 HTTP/1.1\r\nHost: registry\r\n\r\n"}
      - from: server
        bytes: {text: "HTTP/1.1 200 OK\r\nContent-Length: 454\r\n\r\n{\"schema\":\"{\\\"type\\\":\\\"record\\\",\\\"name\\\":\\\"Order\\\",\\\"namespace\\\":\\\"shop\\\",\\\"fields\\\":[{\\\"name\\\":\\\"number\\\",\\\"type\\\":\\\"long\\\"},{\\\"name\\\":\\\"customer\\\",\\\"type\\\":{\\\"type\\\":\\\"record\\\",\\\"name\\\":\\\"Customer\\\",\\\"fields\\\":[{\\\"name\\\":\\\"name\\\",\\\"type\\\":\\\"string\\\"}]}},{\\\"name\\\":\\\"total\\\",\\\"type\\\":{\\\"type\\\":\\\"bytes\\\",\\\"logicalType\\\":\\\"decimal\\\",\\\"precision\\\":9,\\\"scale\\\":2}},{\\\"name\\\":\\\"placed\\\",\\\"type\\\":{\\\"type\\\":\\\"long\\\",\\\"logicalType\\\":\\\"timestamp-millis\\\"}}]}\"}"}
      - bytes: {text: "GET /schemas/ids/2 HTTP/1.1\r\nHost: registry\r\n\r\n"}
      - from: server
        bytes: {text: "HTTP/1.1 200 OK\r\nContent-Length: 195\r\n\r\n{\"schemaType\":\"PROTOBUF\",\"schema\":\"syntax = \\\"proto3\\\";\\npackage shop;\\n\\nmessage Payment {\\n  enum Method {\\n    UNKNOWN = 0;\\n    CARD = 1;\\n  }\\n  int64 order = 1;\\n  Method method = 2;\\n}\\n\"}"}
