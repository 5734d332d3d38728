# SPDX-License-Identifier: MIT
"""The tests that are given the command, but are not tried with a stand-in.

Each key is the name of a test, or the path of a script below tests/.
"""

EXCEPTIONS = {
    "project/stand_ins/check.py": "It is this check.",
    # These would take minutes to reach the command.
    "proxy_real_brokers": "It first downloads and starts real brokers.",
    "conform_real_brokers": "It first downloads and starts real brokers.",
    "serde_apicurio": "It first downloads and starts a real registry.",
    # These would run tshark for minutes.
    "agreement_found_records_requests_all": "Its script is tried on one capture.",
    "agreement_found_records_starts_all": "Its script is tried on one capture.",
    "agreement_lua_links_all": "Its script is tried on one capture.",
    # These are given the command, but test something else.
    "dissector/run.py": "It tests the Wireshark plugin, and many of its cases never run the command.",
    "agreement_lua_mangled": "It looks for errors of the Lua dissector.",
    "agreement_lua_plugin_real": "It compares the Lua dissector with the Wireshark plugin.",
    "c_installed": "It tests the installed C library.",
    "conformance_plugin_cases": "It tests the Wireshark plugin.",
    "conformance_released_library": "It tests the C++ library.",
    "conformance_released_lua": "It tests the Lua dissector.",
    "conformance_released_python_names": "It tests the Python package.",
    "conformance_released_python_tables": "It tests the Python package.",
    "conformance_released_wireshark": "It tests the Wireshark plugin.",
    "hostile_hardening": "It reads the command's file.",
    "package_runtime": "It reads the command's file.",
    "conformance_cases_need_output": "It runs the checks of the cases on empty output.",
    "incidents_conventions": "It reads the source files of the kinds of events.",
    "lint_real_advice": "It checks the advice in the source files against Kafka's tools.",
    "wireshark_lua_order": "It tests the Lua dissector.",
    "wireshark_lua_fuzz": "It fuzzes the Lua dissector.",
    "wireshark_lua_guesses": "It tests the Lua dissector.",
}
