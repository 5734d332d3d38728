#include "kparse/analysis/number_range.h"
#include "probe.h"
TYPE(::kparse::analysis::NumberRange)
USE(::kparse::analysis::in_ranges(std::declval<std::span<const kparse::analysis::NumberRange>>(), 0))
