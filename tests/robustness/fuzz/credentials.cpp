// SPDX-License-Identifier: MIT
// The search for credentials in text.
#include "protocol/schema/credentials.h"

#include <string>

#include "base/support/ascii.h"
#include "base/wire/json_scan.h"
#include "input.h"
#include "protocol/decode/message_secrets.h"
#include "protocol/records/record_mask.h"
#include "targets.h"

namespace kparse::fuzz {

void credentials(Bytes input) {
  const std::string_view all = text(input);
  for (const Forms forms : {Forms::certain, Forms::likely, Forms::connect_config, Forms::connect_session}) {
    bool found = false;
    find_credentials(all, forms, [&](std::size_t at, std::size_t size) {
      KPARSE_HOLDS(size > 0 && at < all.size() && size <= all.size() - at);
      found = true;
    });
    KPARSE_HOLDS(holds_credential(all, forms) == found);  // It has a fast path.
  }
  const std::string_view name = all.substr(0, all.find('='));
  (void)is_secret_header(name, all);
  (void)only_describes_secret(name, all);
  (void)without_secrets(all, SecretWords{std::string(name)});
  std::string copy;
  KPARSE_HOLDS(!mask_value({}, input, copy) || copy.size() == all.size());
  // Printers write the masked form of a decoded value as it is.
  if (kparse::is_json(input) && mask_value({}, input, copy)) KPARSE_HOLDS(kparse::is_json(bytes_of(copy)));
  KPARSE_HOLDS(holds_credential(std::string(all) + " https://user:password@host", Forms::certain));
}

}  // namespace kparse::fuzz
