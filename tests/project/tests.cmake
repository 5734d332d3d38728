# SPDX-License-Identifier: MIT
# A build against itself: compare_builds.py must keep up with new commands and formats.
kparse_script_test(compare_builds compare_builds.py $<TARGET_FILE:kparse_command> --threads 4
  ${PROJECT_SOURCE_DIR}/samples/captures/group-rebalance.pcap.gz)
