#include "kparse/record_writer.h"
#include "probe.h"
USE(::kparse::null_bytes)
USE(::kparse::non_null_bytes(::kparse::Bytes()))
USE(::kparse::non_null_bytes(std::string_view()))
