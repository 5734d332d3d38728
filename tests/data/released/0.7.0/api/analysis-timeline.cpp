#include "kparse/analysis/timeline.h"
#include "probe.h"
USE(std::declval<::kparse::analysis::timeline::Row&>().waiting)
