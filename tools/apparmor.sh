# SPDX-License-Identifier: MIT
# shellcheck shell=bash
# Sourced by the scripts and tests that run tshark. It only reads the policy.

# If AppArmor enforces its profile for tshark, says so and names the cure. Otherwise it is silent, and its status is 1.
# Tests name a mock of /sys in KPARSE_SYSFS.
explain_confined_tshark() {
  # The kernel's list of all profiles needs privileges, but the folder of each profile does not.
  grep -qsxE 'enforce|kill' "${KPARSE_SYSFS:-/sys}"/kernel/security/apparmor/policy/profiles/tshark.[0-9]*/mode || return 1
  echo "AppArmor confines tshark here, and by default keeps it out of your home folder. Wireshark's GUI is not affected."
  echo "To let it in, add the rules under \"AppArmor\" in docs/installing.md to /etc/apparmor.d/local/tshark."
}
