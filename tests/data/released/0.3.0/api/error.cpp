#include <ostream>
#include "kparse/error.h"
#include "probe.h"
USE(::kparse::to_string(std::declval<const kparse::Error&>()))
USE(std::declval<std::ostream&>() << std::declval<const kparse::Error&>())
USE(std::declval<std::ostream&>() << std::declval<kparse::Code>())
