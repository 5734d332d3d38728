#include "kparse/analysis/groups.h"
#include "probe.h"
USE(std::declval<::kparse::analysis::groups::Group&>().ends_missed)
