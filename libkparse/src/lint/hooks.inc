// SPDX-License-Identifier: MIT
// Every event of Observer, then the linter's own. Rule declares those that the linter passes on.
#define KPARSE_EVENT(name, parameters, arguments) KPARSE_HOOK(name)
#include "kparse/events.def"
KPARSE_HOOK(on_header_tags)
KPARSE_HOOK(on_note)
KPARSE_HOOK(on_unknown_tag)
KPARSE_HOOK(on_overlong)
KPARSE_HOOK(begin_batch)
KPARSE_HOOK(on_header)
KPARSE_HOOK(end_record)
KPARSE_HOOK(on_null_header)
KPARSE_HOOK(on_repeated_header)
KPARSE_HOOK(end_batch)
KPARSE_HOOK(end_bad_batch)
KPARSE_HOOK(end_packed_batch)
KPARSE_HOOK(on_partial)
KPARSE_HOOK(end_records)
KPARSE_HOOK(on_finish)
