# SPDX-License-Identifier: MIT
kparse_test(model_test SOURCES observer_set_test.cpp producers_test.cpp USES kparse kparse_private)
