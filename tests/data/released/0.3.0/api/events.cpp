#include "kparse/events.h"
#include "probe.h"
OVERRIDE(::kparse::Observer, void on_tls_record(const kparse::ConversationInfo&, const kparse::TlsRecordSeen&))
OVERRIDE(::kparse::Observer, void on_comment(const kparse::ConversationInfo&, const kparse::CommentSeen&))
