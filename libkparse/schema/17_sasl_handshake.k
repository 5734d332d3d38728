# SPDX-License-Identifier: MIT

api 17 SaslHandshake  0-1  listeners broker,controller

request
  mechanism  string  class word  @mechanism
info mechanism {mechanism}

response
  errorCode   int16     @error
  mechanisms  []string  class word
info offers {mechanisms}
