#include "kparse/encode.h"
#include "probe.h"
USE(std::declval<::kparse::Encoder&>().fill_defaults(true))
