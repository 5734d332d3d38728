#include "kparse/decode.h"
#include "probe.h"
USE(::kparse::draft_body_version(std::declval<const kparse::Message&>(), 0, std::declval<kparse::Bytes>()))
