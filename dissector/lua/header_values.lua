-- SPDX-License-Identifier: GPL-2.0-or-later
-- Reads a header's bytes as a number or as text, as HeaderValue of libkparse does. Each function returns the text, then
-- an Int64 if the value is an integer or a time, and then whether it is a time. Numbers are big-endian.
local floor = math.floor
local header_values = {}

local YEAR_1, YEAR_10000, DAY = -62135596800000, 253402300800000, 86400000

function header_values.of_text(data)
  return data
end
header_values.of_bytes = header_values.of_text

function header_values.of_integer(integer)
  return tostring(integer), integer
end

function header_values.of_signed(data)
  return header_values.of_integer(Int64.decode((data:byte() < 128 and "\0" or "\255"):rep(8 - #data) .. data, false))
end

function header_values.of_unsigned(data)
  if #data == 8 and data:byte() >= 128 then return tostring(UInt64.decode(data, false)) end
  return header_values.of_signed(("\0"):rep(8 - #data) .. data)
end

function header_values.decimal_digits(data)
  local sign, digits = data:match("^(-?)0*(%d+)$")
  local largest = sign == "" and "9223372036854775807" or "9223372036854775808"
  if not digits or #digits > #largest or (#digits == #largest and digits > largest) then return nil end
  return header_values.of_integer(Int64(sign .. digits))
end

function header_values.boolean_byte(data)
  return data == "\1" and "true" or data == "\0" and "false" or nil
end

function header_values.of_uuid(data)
  return ("%s-%s-%s-%s-%s"):format(Struct.tohex(data, true):match("(........)(....)(....)(....)(.*)"))
end

-- On Windows, os.date() knows only the years 1970 to 3000. Here a year begins in March, to end with its leap day.
local function date_of(days_since_1970)
  local days, year = days_since_1970 + 719468, 0
  for _, period in ipairs({ { 146097, 400, math.huge }, { 36524, 100, 3 }, { 1461, 4, math.huge }, { 365, 1, 3 } }) do
    local size, years, most = table.unpack(period)
    local count = math.min(floor(days / size), most)
    days, year = days - count * size, year + count * years
  end
  local month = floor((5 * days + 2) / 153)
  return year + (month >= 10 and 1 or 0), (month + 2) % 12 + 1, days - floor((153 * month + 2) / 5) + 1
end

-- `integer` has milliseconds since 1970.
function header_values.of_time(integer)
  local ms = integer:tonumber()
  if ms < YEAR_1 or ms >= YEAR_10000 then return header_values.of_integer(integer) end
  local in_day = ms % DAY
  return ("%04d-%02d-%02d"):format(date_of((ms - in_day) / DAY)) .. ("T%02d:%02d:%02d.%03dZ"):format(
    floor(in_day / 3600000), floor(in_day / 60000) % 60, floor(in_day / 1000) % 60, in_day % 1000), integer, true
end

function header_values.epoch_ms(data)
  return header_values.of_time((select(2, header_values.of_signed(data))))
end

-- Returns the fewest digits that are read back as this positive number, and the power of ten of the first one.
local function shortest_digits(number, format)
  local packed = Struct.pack(format, number)
  for decimals = 0, 16 do
    local first, rest, power = ("%." .. decimals .. "e"):format(number):match("^(%d)%p?(%d*)e(.*)")
    local digits = first .. rest
    if Struct.pack(format, tonumber(("%se%d"):format(digits, power - decimals))) == packed then
      return digits, tonumber(power)
    end
  end
end

-- It has 4 or 8 bytes. As in std::to_chars(), the text has an exponent only if that makes it shorter.
function header_values.of_float(data)
  local format, sign = #data == 4 and ">f" or ">d", data:byte() < 128 and "" or "-"
  local number = math.abs((Struct.unpack(format, data)))
  if number ~= number then return "NaN" end
  if number == math.huge then return sign .. "Infinity" end
  local digits, power = shortest_digits(number, format)
  local scientific = ("%s%s%se%+03d"):format(digits:sub(1, 1), #digits > 1 and "." or "", digits:sub(2), power)
  local plain = power < 0 and "0." .. ("0"):rep(-power - 1) .. digits
    or power < #digits - 1 and digits:sub(1, power + 1) .. "." .. digits:sub(power + 2)
    or ("%.0f"):format(number)
  return sign .. (#plain <= #scientific and plain or scientific)
end

return header_values
