#include "kparse/analysis/traffic.h"
#include "probe.h"
USE(std::declval<::kparse::analysis::report::ApiRow&>().queued_behind)
USE(std::declval<::kparse::analysis::report::ApiRow&>().queue_measured)
USE(std::declval<::kparse::analysis::report::ServerRow&>().versions)
USE(std::declval<::kparse::analysis::report::ServerRow&>().versions_changed)
