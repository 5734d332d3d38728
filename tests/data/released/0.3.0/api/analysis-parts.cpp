#include "kparse/analysis/parts.h"
#include "probe.h"
USE(::kparse::analysis::merge_parts_named(std::declval<std::vector<kparse::analysis::Part>>(), {}, std::declval<kparse::analysis::Summary&>()))
USE(::kparse::analysis::merge_parts_named(std::declval<std::vector<kparse::analysis::Part>>(), {}, std::declval<kparse::analysis::Summary&>(), std::declval<const std::atomic<bool>*>()))
