# SPDX-License-Identifier: MIT
# Incidents, the timeline and the HTML report, through the command.
foreach(script simulated real_captures timeline symptoms identities retransmissions html faults error_codes bursty_groups
               windows readers under_way conventions addresses nodes first_screen failure_facts retries figures victims
               options overview charts)
  kparse_script_test(incidents_${script} ${script}_test.py ${shared}/captures)
endforeach()
kparse_script_test(incidents_browser browser_test.py)
kparse_test(brokers_test SOURCES brokers_test.cpp USES kparse kparse_private)
# The optional collection would take too long, so this reads the repository's captures only.
kparse_script_test(incidents_definitions definitions/definitions_test.py ${PROJECT_SOURCE_DIR}/tests/data/captures)
