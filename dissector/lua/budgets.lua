-- SPDX-License-Identifier: GPL-2.0-or-later
-- What one packet may still use: `bytes` to decompress, beside the `items` and byte `tabs` that it has. TCP and TLS may
-- call the dissector several times for a packet, and only `pinfo.private` tells that from dissecting it again.
local settings = require("settings")
local budgets = {}

-- Less is not worth the cost of that table.
local FEW_ITEMS, FEW_BYTES, MIB = 1000, 262144, 1048576
local kept

function budgets.of(packet)
  if kept and kept.packet == packet.number and packet.pinfo.private.kparse_budget then return kept end
  return { packet = packet.number, bytes = settings.max_uncompressed * MIB, items = 0, tabs = 0 }
end

function budgets.keep(packet, budget, items)
  if items <= FEW_ITEMS and settings.max_uncompressed * MIB - budget.bytes <= FEW_BYTES then return end
  kept, budget.items, packet.pinfo.private.kparse_budget = budget, items, "kept"
end

return budgets
