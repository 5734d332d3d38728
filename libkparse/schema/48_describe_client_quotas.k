# SPDX-License-Identifier: MIT

api 48 DescribeClientQuotas  0-1  flexible 1+  listeners broker

request
  components    []
    entityType  string  class word
    matchType   int8
    match       string  null  class name
  strict        bool
info {components: {entityType} {match}}

response
  throttleTimeMs  int32    @throttle
  errorCode       int16    @error
  errorMessage    string   null  class text
  entries         []       null
    entity        []
      entityType  string   class word
      entityName  string   null  class name
    values        []
      key         string   class word
      value       float64
info {entries.entity: {entityType} {entityName}} | {entries.values.key}
