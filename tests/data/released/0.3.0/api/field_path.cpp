#include "kparse/field_path.h"
#include "probe.h"
USE(::kparse::find_field(std::declval<const kparse::Tree&>(), ""))
USE(::kparse::content_of(std::declval<const kparse::TreeNode&>(), std::declval<kparse::Bytes>()))
