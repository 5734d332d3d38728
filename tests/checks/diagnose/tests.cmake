# SPDX-License-Identifier: MIT
kparse_test(diagnose_test SOURCES memory_test.cpp planted_batches_test.cpp planted_messages_test.cpp wrong_integers_test.cpp USES kparse kparse_private)
kparse_test(diagnosis_calls_test SOURCES public_calls_test.cpp USES kparse)
kparse_test(diagnose_snappy_test SOURCES snappy_test.cpp USES kparse kparse_private)
