#include "kparse/analysis/carrier_tally.h"
#include "probe.h"
USE(std::declval<::kparse::analysis::report::CarrierTally&>().count(::kparse::Carrier()))
