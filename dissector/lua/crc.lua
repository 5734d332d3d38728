-- SPDX-License-Identifier: GPL-2.0-or-later
-- The checksums of batches and messages.
local bytes = require("bytes")
local byte = string.byte
local crc = { OF_MESSAGES = 0xedb88320, OF_BATCHES = 0x82f63b78 }

local tables = {}

-- tables[n][b] is what the byte b adds to the CRC if n - 1 bytes follow it.
local function tables_for(polynomial)
  local xor, shift, made = bit.bxor, bit.rshift, {}
  for n = 1, 16 do
    made[n] = {}
    for b = 0, 255 do
      local value = n == 1 and b or made[n - 1][b]
      for _ = 1, 8 do value = xor(shift(value, 1), value % 2 * polynomial) end
      made[n][b] = value
    end
  end
  tables[polynomial] = made
  return made
end

-- Whether the four bytes at `at` are the CRC of those from there to `stop`. `polynomial` is one of the two above.
-- Calls take most of the time, so each step reads 16 bytes.
function crc.is_right(data, at, stop, polynomial)
  local t1, t2, t3, t4, t5, t6, t7, t8, t9, t10, t11, t12, t13, t14, t15, t16
    = table.unpack(tables[polynomial] or tables_for(polynomial))
  local xor, sum, rest = bit.bxor, -1, stop - (stop - at - 4) % 16
  for from = at + 5, rest, 16 do
    local a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p = byte(data, from, from + 15)
    local word = xor(sum, ((d * 256 + c) * 256 + b) * 256 + a) % 4294967296
    local one, two, three = word % 256, word % 65536, word % 16777216
    sum = xor(t16[one], t15[(two - one) / 256], t14[(three - two) / 65536], t13[(word - three) / 16777216], t12[e],
      t11[f], t10[g], t9[h], t8[i], t7[j], t6[k], t5[l], t4[m], t3[n], t2[o], t1[p])
  end
  for from = rest + 1, stop do sum = xor(t1[xor(sum, byte(data, from)) % 256], bit.rshift(sum, 8)) end
  return bit.tobit(bit.bnot(sum)) == bytes.int32(data, at)
end

return crc
