# SPDX-License-Identifier: MIT

api 32 DescribeConfigs  0-4  flexible 4+  removed 0  listeners broker,controller

request
  resources             []
    resourceType        int8
    resourceName        string        class name
    configurationKeys   []string      null  class word
  includeSynonyms       bool      1+
  includeDocumentation  bool      3+
info {resources: {resourceType} {resourceName}} | {resources.configurationKeys}

response
  throttleTimeMs     int32       @throttle
  results            []
    errorCode        int16       @error
    errorMessage     string      null  class text
    resourceType     int8
    resourceName     string      class name
    configs          []
      name           string      class word  @configName
      value          string      null  class data  @configValue
      readOnly       bool
      configSource   int8    1+  default -1  ignorable
      isDefault      bool    0
      isSensitive    bool        @configSensitive
      synonyms       []      1+  ignorable
        name         string      class word  @configName
        value        string      null  class data  @configValue
        source       int8
      configType     int8    3+  ignorable
      documentation  string  3+  null  ignorable  class text
info {results: {resourceType} {resourceName}} | {results.configs count config}
