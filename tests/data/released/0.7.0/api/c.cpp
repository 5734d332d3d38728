#include "kparse/c.h"
#include "probe.h"
USE(::kparse_separate_html(nullptr, nullptr, nullptr))
