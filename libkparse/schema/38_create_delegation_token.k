# SPDX-License-Identifier: MIT

api 38 CreateDelegationToken  0-3  flexible 2+  removed 0  listeners broker,controller

request
  ownerPrincipalType  string  3+  null  class word
  ownerPrincipalName  string  3+  null  class name
  renewers            []
    principalType     string      class word
    principalName     string      class name
  maxLifetimeMs       int64
info owner {ownerPrincipalName} | renewer {renewers.principalName}

response
  errorCode                    int16       @error
  principalType                string      class word
  principalName                string      class name
  tokenRequesterPrincipalType  string  3+  class word
  tokenRequesterPrincipalName  string  3+  class name
  issueTimestampMs             int64
  expiryTimestampMs            int64
  maxTimestampMs               int64
  tokenId                      string      class name
  hmac                         bytes       secret
  throttleTimeMs               int32       @throttle
info owner {principalName}
