# SPDX-License-Identifier: MIT

api 49 AlterClientQuotas  0-1  flexible 1+  listeners broker,controller

request
  entries         []
    entity        []
      entityType  string   class word
      entityName  string   null  class name
    ops           []
      key         string   class word
      value       float64
      remove      bool
  validateOnly    bool
info {entries.entity: {entityType} {entityName}} | {entries.ops: {remove remove/set} {key}}
info {validateOnly validate only/}

response
  throttleTimeMs  int32   @throttle
  entries         []
    errorCode     int16   @error
    errorMessage  string  null  class text
    entity        []
      entityType  string  class word
      entityName  string  null  class name
info {entries.entity: {entityType} {entityName}}
