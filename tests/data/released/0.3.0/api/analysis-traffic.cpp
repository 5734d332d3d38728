#include "kparse/analysis/traffic.h"
#include "probe.h"
USE(std::declval<::kparse::analysis::report::Traffic&>().merge(std::declval<kparse::analysis::report::Traffic>(), 1))
