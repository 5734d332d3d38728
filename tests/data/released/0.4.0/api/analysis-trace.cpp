#include "kparse/analysis/trace.h"
#include "probe.h"
USE(std::declval<::kparse::analysis::trace::Selection&>().partitions)
USE(std::declval<::kparse::analysis::trace::Selection&>().offsets)
USE(std::declval<::kparse::analysis::trace::TraceSeen&>().redacted)
