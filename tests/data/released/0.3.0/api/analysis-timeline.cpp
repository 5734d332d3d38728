#include "kparse/analysis/timeline.h"
#include "probe.h"
USE(std::declval<::kparse::analysis::timeline::Timeline&>().merge(std::declval<kparse::analysis::timeline::Timeline>(), 1))
