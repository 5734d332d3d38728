# SPDX-License-Identifier: MIT
# Real captures as production networks show them: begun on open connections, across NAT, at both ends.
foreach(script copies midstream)
  kparse_script_test(networks_${script} ${script}.py ${shared}/captures/real)
endforeach()
