# SPDX-License-Identifier: MIT

api 36 SaslAuthenticate  0-2  flexible 2+  listeners broker,controller

request
  authBytes  bytes  secret  @authBytes
info {authBytes}

response
  errorCode          int16       @error
  errorMessage       string      null  class text
  authBytes          bytes       secret  @authBytes
  sessionLifetimeMs  int64   1+  ignorable
info none
