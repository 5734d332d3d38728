# SPDX-License-Identifier: MIT
# Incidents, the timeline and the HTML report, through the command.
foreach(script simulated real_captures timeline symptoms identities retransmissions html)
  kparse_script_test(incidents_${script} ${script}_test.py ${shared}/captures)
endforeach()
kparse_script_test(incidents_browser browser_test.py)
kparse_test(brokers_test SOURCES brokers_test.cpp USES kparse_model)
