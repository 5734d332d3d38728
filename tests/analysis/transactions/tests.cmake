# SPDX-License-Identifier: MIT
# The outcomes of transactions, and default client ids, through the command.
foreach(script outcomes fencing client_ids missing_bytes missing_evidence real_captures)
  kparse_script_test(transactions_${script} ${script}_test.py ${shared}/captures)
endforeach()
kparse_script_test(transactions_all_real_captures real_captures_test.py ${shared}/captures --all)
kparse_script_test(transactions_histories histories_test.py)
kparse_script_test(transactions_many_histories histories_test.py 1000)
