#include "kparse/analysis/incidents.h"
#include "probe.h"
USE(std::declval<::kparse::analysis::incidents::Observations&>().merge(std::declval<kparse::analysis::incidents::Observations>(), 1))
