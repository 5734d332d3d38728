// SPDX-License-Identifier: MIT
#include "analysis/pipeline/dialog_shared.h"

#include <limits>

#include "analysis/pipeline/dialog.h"

namespace kparse::analysis {

void DialogShared::enqueue(std::uint64_t position, Dialog& dialog, const Event& event) {
  // Before the push: a dialog's own Closed event must not be delivered while the dialog is still at work.
  while (queue.bytes() > most_queued_bytes_ever && deliver_next(std::numeric_limits<std::uint64_t>::max()))
    ++facts.unordered;
  queue.push(position, dialog, event);
}

bool DialogShared::deliver_next(std::uint64_t horizon) {
  const auto item = queue.pop(horizon);
  if (!item) return false;
  item->dialog->deliver_queued(item->event);
  if (const auto* closed = std::get_if<Closed>(&item->event); closed != nullptr && on_closed)
    on_closed(item->dialog, *closed);
  return true;
}

}  // namespace kparse::analysis
