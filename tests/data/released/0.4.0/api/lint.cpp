#include "kparse/lint.h"
#include "probe.h"
USE(std::declval<::kparse::Finding&>().aliases)
USE(std::declval<::kparse::Finding::Alias&>().rule)
USE(std::declval<::kparse::Finding::Alias&>().api)
USE(std::declval<::kparse::Finding::Alias&>().cause)
