#include "kparse/connection.h"
#include "probe.h"
USE(std::declval<::kparse::Frame&>().packets_missing)
USE(std::declval<::kparse::Frame&>().timed())
USE(std::declval<::kparse::Response&>().queued_behind)
USE(std::declval<::kparse::Response&>().queued_ns)
