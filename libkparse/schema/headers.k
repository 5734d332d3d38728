# SPDX-License-Identifier: MIT

header RequestHeader  0-2  flexible 2+  removed 0
  requestApiKey      int16       @apiKey
  requestApiVersion  int16       @apiVersion
  correlationId      int32       @correlationId
  clientId           string  1+  null  noflex  class name  @clientId

alternative 0 plain in 2.2.0 .. 2.3.1
  requestApiKey      int16   @apiKey
  requestApiVersion  int16   @apiVersion
  correlationId      int32   @correlationId
  clientId           string  class name  @clientId

header ResponseHeader  0-1  flexible 1+
  correlationId  int32  @correlationId
