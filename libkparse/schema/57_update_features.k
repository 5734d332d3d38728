# SPDX-License-Identifier: MIT

api 57 UpdateFeatures  0-2  flexible 0+  listeners broker,controller

request
  timeoutMs          int32       default 60000
  featureUpdates     []
    feature          string      key  class word
    maxVersionLevel  int16
    upgradeType      int8    1+  default 1
    allowDowngrade   bool    0
  validateOnly       bool    1+
info {featureUpdates: {feature} to level {maxVersionLevel}} | {validateOnly validate only/}

response
  throttleTimeMs  int32        @throttle
  errorCode       int16        @error
  errorMessage    string       null  class text
  results         []      0-1  ignorable
    feature       string       key  class word
    errorCode     int16        @error
    errorMessage  string       null  class text
info {results.feature}
