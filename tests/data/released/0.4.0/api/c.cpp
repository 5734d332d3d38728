#include "kparse/c.h"
#include "probe.h"
USE(::kparse_check_output("", "", std::declval<const char* const*>(), std::declval<const char* const*>()))
