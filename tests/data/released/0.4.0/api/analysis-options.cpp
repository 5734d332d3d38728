#include "kparse/analysis/options.h"
#include "probe.h"
USE(std::declval<::kparse::analysis::PipelineOptions&>().archive_limits)
