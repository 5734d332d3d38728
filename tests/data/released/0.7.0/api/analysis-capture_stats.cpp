#include "kparse/analysis/capture_stats.h"
#include "probe.h"
USE(std::declval<::kparse::capture::TcpStats&>().filtered)
USE(std::declval<::kparse::capture::TcpStats&>().early_acks)
USE(std::declval<::kparse::capture::TcpStats&>().early_ack_ns)
