#include "kparse/analysis/incidents.h"
#include "probe.h"
TYPE(::kparse::analysis::CommonReason)
USE(std::declval<::kparse::analysis::CommonReason&>().reason)
USE(std::declval<::kparse::analysis::CommonReason&>().check)
USE(std::declval<::kparse::analysis::Incident&>().common_reasons)
