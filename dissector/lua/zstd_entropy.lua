-- SPDX-License-Identifier: GPL-2.0-or-later
-- The two entropy codes of zstd (RFC 8878, section 4): finite state entropy (FSE) and Huffman.
local bytes = require("bytes")
local byte, floor, POWER = string.byte, math.floor, bytes.POWER
local entropy = {}

local LONGEST_HUFFMAN_CODE = 11
local HIGHEST_BIT = { 0 }
for value = 2, 4096 do HIGHEST_BIT[value] = HIGHEST_BIT[floor(value / 2)] + 1 end

local function check(condition)
  if not condition then bytes.fail("The zstd data is broken") end
end
entropy.check = check

-- A stream is read from its end, after a bit that marks its start. Returns a function that takes some bits, and one
-- that says how many are left. That is negative if more were taken than it has.
function entropy.bit_stream(data, start, stop)
  check(stop > start and byte(data, stop) > 0)
  local at, count = stop - 1, HIGHEST_BIT[byte(data, stop)]
  local held = byte(data, stop) - POWER[count]
  local function bits(size)
    while count < size do held, count, at = held * 256 + (at > start and byte(data, at) or 0), count + 8, at - 1 end
    count = count - size
    local all, scale = held, POWER[count]
    held = all % scale
    return (all - held) / scale
  end
  return bits, function() return (at - start) * 8 + count end
end

-- `shares[symbol + 1]` is the number of a symbol's states among 2^`log`, or -1 for a rare one. In the table, a state
-- has one of the `symbols`, and the next state is one of the `bases` plus a number of one of the `sizes` in bits.
-- States count from 1.
function entropy.fse_table(log, shares)
  local size, symbols, sizes, bases, numbers = POWER[log], {}, {}, {}, {}
  local free, place, step = size, 0, floor(size / 2) + floor(size / 8) + 3
  for state = 1, size do symbols[state] = 0 end
  for i, share in ipairs(shares) do
    numbers[i] = math.abs(share)
    if share < 0 then symbols[free], free = i - 1, free - 1 end
  end
  for i, share in ipairs(shares) do
    for _ = 1, share do
      symbols[place + 1] = i - 1
      repeat place = (place + step) % size until place < free
    end
  end
  for state = 1, size do
    local i = symbols[state] + 1
    local number = numbers[i]
    numbers[i], sizes[state] = number + 1, log - HIGHEST_BIT[number]
    bases[state] = number * POWER[sizes[state]] - size + 1
  end
  return { log = log, symbols = symbols, sizes = sizes, bases = bases }
end

-- Returns the table that is described at `at`, and the position after that.
function entropy.read_fse_table(data, at, stop, largest_log, last_symbol)
  local position = at * 8
  local function bits(size)
    local index, shift = floor(position / 8), position % 8
    position = position + size
    check(position <= stop * 8)
    local a, b, c = byte(data, index + 1, index + 3)
    return floor(((a or 0) + 256 * (b or 0) + 65536 * (c or 0)) / POWER[shift]) % POWER[size]
  end
  local log, shares = bits(4) + 5, {}
  check(log <= largest_log)
  local left = POWER[log]
  while left > 0 do
    -- The values from 0 to left + 1 are possible, and the smallest of them take one bit less.
    local size = HIGHEST_BIT[left + 1]
    local short_values, value = 2 * POWER[size] - left - 2, bits(size)
    if value >= short_values and bits(1) == 1 then value = value + POWER[size] - short_values end
    shares[#shares + 1], left = value - 1, left - math.abs(value - 1)
    local zeros = value == 1 and 3
    while zeros == 3 and #shares <= last_symbol do
      zeros = bits(2)
      for _ = 1, zeros do shares[#shares + 1] = 0 end
    end
    check(#shares <= last_symbol + 1)
  end
  return entropy.fse_table(log, shares), math.ceil(position / 8)
end

-- Returns the weights of all symbols but the last, and the position after them.
local function read_weights(data, at, limit)
  check(at < limit)
  local header, weights = byte(data, at + 1), {}
  local stop = at + 1 + (header < 128 and header or math.ceil((header - 127) / 2))
  check(stop <= limit)
  for i = 1, header - 127 do
    local pair = byte(data, at + 1 + math.ceil(i / 2))
    weights[i] = i % 2 == 1 and floor(pair / 16) or pair % 16
  end
  if header >= 128 then return weights, stop end
  local code, start = entropy.read_fse_table(data, at + 1, stop, 6, LONGEST_HUFFMAN_CODE + 1)
  local bits, left = entropy.bit_stream(data, start, stop)
  local state = bits(code.log) + 1
  local other = bits(code.log) + 1
  repeat
    check(#weights < 254)
    weights[#weights + 1] = code.symbols[state]
    state, other = other, code.bases[state] + bits(code.sizes[state])
  until left() < 0
  weights[#weights + 1] = code.symbols[state]
  return weights, stop
end

-- Returns a table, and the position after it. The next `log` bits, plus 1, select one of its `characters` and `sizes`.
function entropy.read_huffman_table(data, at, limit)
  local weights, stop = read_weights(data, at, limit)
  local total, characters, sizes, count = 0, {}, {}, 0
  for _, weight in ipairs(weights) do total = total + (POWER[weight - 1] or 0) end
  check(total > 0 and total < POWER[LONGEST_HUFFMAN_CODE])
  local log = HIGHEST_BIT[total] + 1
  local rest = POWER[log] - total
  check(rest == POWER[HIGHEST_BIT[rest]])
  weights[#weights + 1] = HIGHEST_BIT[rest] + 1
  for weight = 1, log do
    for i = 1, #weights do
      if weights[i] == weight then
        local character, size = string.char(i - 1), log + 1 - weight
        for place = count + 1, count + POWER[weight - 1] do characters[place], sizes[place] = character, size end
        count = count + POWER[weight - 1]
      end
    end
  end
  return { log = log, characters = characters, sizes = sizes }, stop
end

-- Returns the `count` bytes of one stream.
function entropy.read_huffman_stream(code, data, start, stop, count)
  local bits, left = entropy.bit_stream(data, start, stop)
  local found, characters, sizes, states, state = {}, code.characters, code.sizes, POWER[code.log], bits(code.log)
  for i = 1, count do
    local size = sizes[state + 1]
    found[i], state = characters[state + 1], state * POWER[size] % states + bits(size)
  end
  check(left() == -code.log)
  return table.concat(found)
end

return entropy
