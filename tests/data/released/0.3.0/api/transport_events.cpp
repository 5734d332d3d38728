#include "kparse/transport_events.h"
#include "probe.h"
USE(std::declval<::kparse::TlsRecordSeen&>().first)
USE(std::declval<::kparse::TlsRecordSeen&>().at)
USE(std::declval<::kparse::TlsRecordSeen&>().direction)
USE(std::declval<::kparse::TlsRecordSeen&>().size)
USE(std::declval<::kparse::TlsRecordSeen&>().type)
USE(std::declval<::kparse::TlsRecordSeen&>().after_gap)
USE(std::declval<::kparse::CommentSeen&>().at)
USE(std::declval<::kparse::CommentSeen&>().text)
