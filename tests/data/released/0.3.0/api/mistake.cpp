#include "kparse/mistake.h"
#include "probe.h"
USE(std::declval<::kparse::Mistake&>().kind)
USE(std::declval<::kparse::Mistake&>().message)
USE(std::declval<::kparse::Mistake&>().field)
USE(std::declval<::kparse::Mistake&>().offset)
USE(std::declval<::kparse::Mistake&>().length)
USE(std::declval<::kparse::Mistake&>().decompressed)
USE(std::declval<::kparse::Mistake&>().expected)
USE(std::declval<::kparse::Mistake&>().excerpt)
USE(std::declval<::kparse::Mistake&>().excerpt_offset)
USE(std::declval<::kparse::Mistake&>().count)
USE(std::declval<::kparse::Mistake&>().other_fields)
USE(::kparse::excerpt_text({}))
