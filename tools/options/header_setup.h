// SPDX-License-Identifier: MIT
// --draft-headers and --header-register, made ready for use.
#pragma once

#include <optional>

#include "options/command.h"
#include "kparse/analysis/listing.h"
#include "kparse/draft_headers.h"
#include "kparse/header_register.h"

namespace kparse::cli {

struct HeaderSetup {
  HeaderRegister names;
  std::optional<DraftReader> draft;

  HeaderSetup() = default;
  HeaderSetup(const HeaderSetup&) = delete;  // `draft` points to `names`
  HeaderSetup& operator=(const HeaderSetup&) = delete;

  /// status_done, or the status to end with: what is wrong with the file has been said.
  [[nodiscard]] int load(Context&);
  /// For RecordOptions::draft. One thread at a time.
  [[nodiscard]] DraftDecoder* decoder() noexcept { return draft ? &*draft : nullptr; }
};

/// --count, for ListingOptions::count. `entries` is "records" or "messages".
void add_count_option(OptionTable&, std::string_view entries, std::uint64_t& count);

/// Completes the options from the command line, writes the listing and returns the exit status.
[[nodiscard]] int run_listing(Context&, ListingOptions);

}  // namespace kparse::cli
