# SPDX-License-Identifier: MIT

api 41 DescribeDelegationToken  0-3  flexible 2+  removed 0  listeners broker,controller

request
  owners           []      null
    principalType  string  class word
    principalName  string  class name
info {owners null all owners} | owner {owners.principalName}

response
  errorCode                      int16       @error
  tokens                         []
    principalType                string      class word
    principalName                string      class name
    tokenRequesterPrincipalType  string  3+  class word
    tokenRequesterPrincipalName  string  3+  class name
    issueTimestamp               int64
    expiryTimestamp              int64
    maxTimestamp                 int64
    tokenId                      string      class name
    hmac                         bytes       secret
    renewers                     []
      principalType              string      class word
      principalName              string      class name
  throttleTimeMs                 int32       @throttle
info {tokens count token}
