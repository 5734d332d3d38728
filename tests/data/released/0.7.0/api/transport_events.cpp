#include "kparse/transport_events.h"
#include "probe.h"
TYPE(::kparse::FilteredPackets)
USE(std::declval<::kparse::FilteredPackets&>().acks)
USE(std::declval<::kparse::FilteredPackets&>().syns)
USE(std::declval<::kparse::FilteredPackets&>().fins)
USE(std::declval<::kparse::SegmentSeen&>().filtered)
