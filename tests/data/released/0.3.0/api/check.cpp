#include "kparse/check.h"
#include "probe.h"
USE(::kparse::check_request(std::declval<kparse::Bytes>()))
USE(::kparse::check_request(std::declval<kparse::Bytes>(), std::declval<const kparse::LintOptions&>()))
USE(::kparse::check_response(std::declval<kparse::Bytes>(), 0, 0))
USE(::kparse::check_response(std::declval<kparse::Bytes>(), 0, 0, std::declval<const kparse::LintOptions&>()))
USE(::kparse::check_records(std::declval<kparse::Bytes>()))
USE(::kparse::check_records(std::declval<kparse::Bytes>(), std::declval<const kparse::LintOptions&>()))
USE(::kparse::to_string(std::declval<const kparse::Finding&>()))
USE(std::declval<std::ostream&>() << std::declval<const kparse::Finding&>())
