# SPDX-License-Identifier: MIT
# kparse diff, on crafted traffic and on parts of real captures.
kparse_script_test(diff_changes changes_test.py)
kparse_script_test(diff_sample halves_test.py)
kparse_script_test(diff_real_captures halves_test.py ${shared}/captures)
