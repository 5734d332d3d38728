#include "kparse/c.h"
#include "probe.h"
USE(::kparse_check(std::declval<const void*>(), 0, std::declval<const char* const*>()))
TYPE(::kparse_file)
USE(::kparse_read_at{}(std::declval<void*>(), 0, std::declval<void*>(), 0))
USE(::kparse_file_new(0, std::declval<kparse_read_at>(), std::declval<void*>()))
USE(::kparse_file_path(std::declval<const kparse_file*>()))
USE(::kparse_file_free(std::declval<kparse_file*>()))
