-- SPDX-License-Identifier: GPL-2.0-or-later
-- The checksums of batches and messages.
local bytes = require("bytes")
local byte = string.byte
local crc = { OF_MESSAGES = 0xedb88320, OF_BATCHES = 0x82f63b78 }

local tables = {}

-- Whether the four bytes at `at` are the CRC of those from there to `stop`. `polynomial` is one of the two above.
function crc.is_right(data, at, stop, polynomial)
  local xor, shift, known = bit.bxor, bit.rshift, tables[polynomial] or {}
  for i = #known + 1, 256 do
    local value = i - 1
    for _ = 1, 8 do value = xor(shift(value, 1), value % 2 * polynomial) end
    known[i] = value
  end
  tables[polynomial] = known
  local sum = -1
  for i = at + 5, stop do sum = xor(known[xor(sum, byte(data, i)) % 256 + 1], shift(sum, 8)) end
  return bit.tobit(bit.bnot(sum)) == bytes.int32(data, at)
end

return crc
