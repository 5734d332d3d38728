# SPDX-License-Identifier: MIT
# Real captures as production networks show them: begun on open connections, across NAT, at both ends, through proxies.
foreach(script copies midstream proxies)
  kparse_script_test(networks_${script} ${script}.py ${shared}/captures/real)
endforeach()
kparse_script_test(networks_two_clocks two_clocks.py)
