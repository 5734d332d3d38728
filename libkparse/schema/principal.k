# SPDX-License-Identifier: MIT

data DefaultPrincipalData  0  flexible 0+
  type                string  class word
  name                string  class name
  tokenAuthenticated  bool
