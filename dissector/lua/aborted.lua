-- SPDX-License-Identifier: GPL-2.0-or-later
-- Finds the batches that a read_committed consumer discards. A transaction that a Fetch response lists as aborted lasts
-- from its first offset to its producer's next marker (KIP-98).
local batches = require("batches")
local bytes = require("bytes")
local aborted = {}

-- `list` has the `producer` and `first_offset` of one partition's aborted transactions. Returns a function that says
-- whether a batch is aborted. Call it for each readable batch, in order.
function aborted.finder(list, data)
  table.sort(list, function(a, b) return a.first_offset > b.first_offset end)
  local open = {}
  return function(batch)
    if not batches.is_transactional(batch) then return false end
    local last_offset = bytes.int64(data, batch.start) + bytes.int32(data, batch.start + 23)
    while #list > 0 and list[#list].first_offset <= last_offset do open[table.remove(list).producer] = true end
    local producer = data:sub(batch.start + 44, batch.start + 51)
    if batch.control then open[producer] = nil end
    return open[producer]
  end
end

return aborted
