#include "kparse/tracker.h"
#include "probe.h"
USE(::kparse::Tracker(1, true))
