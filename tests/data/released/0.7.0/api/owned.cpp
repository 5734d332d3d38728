#include "kparse/owned.h"
#include "probe.h"
TYPE(::kparse::Owned<int>)
USE(std::declval<::kparse::Owned<int>&>().data)
USE(std::declval<::kparse::Owned<int>&>().error)
