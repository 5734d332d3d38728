// SPDX-License-Identifier: MIT
// Who may read the files that a run writes. The command and the C interface both ask here.
//
// Content with secrets, decrypted traffic, TLS keys or recorded packets is for its owner alone. Any other is for those
// who can read every file that feeds it. A pipe says nothing about its readers, and neither does a folder.
// platform::grant_permissions() applies the result, together with the umask and the permissions of a replaced file.
#pragma once

#include "options/options.h"
#include "platform/process/permissions.h"

namespace kparse::cli {

/// Those who can read all of these files. They may be patterns, members of archives, or "-" for standard input.
[[nodiscard]] platform::Readers readers_of_files(const Paths& names);

/// The same for the files that the options name. Call it before a pipe is copied to a temporary file.
[[nodiscard]] platform::Readers readers_of_inputs(const OptionTable& table);

/// For a caller that has not watched the run. It reads a pcapng file to its end, and is true for a pipe.
[[nodiscard]] bool may_have_tls_secrets(const std::string& capture);

/// `inputs` are the readers of the files that were named. `has_secrets` says what only the run itself could find out.
/// Call it after folders have been replaced by their captures.
[[nodiscard]] platform::Readers readers_of_results(const CommonOptions& options, platform::Readers inputs,
                                                   bool has_secrets);

}  // namespace kparse::cli
