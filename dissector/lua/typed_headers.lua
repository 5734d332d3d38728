-- SPDX-License-Identifier: GPL-2.0-or-later
-- Decides which type each header of a record has, as TypedHeaders of libkparse does. The tables are generated from that
-- library's header_value.cpp and typed_headers.cpp.
local amqp = require("amqp")
local bytes = require("bytes")
local header_values = require("header_values")
local records = require("records")
local secrets = require("secrets")
local settings = require("settings")
local wildcard_test = require("wildcards")
local typed_headers = {}

local YEAR_2000, YEAR_2100 = 946684800000, 4102444800000

local types, type_names = {}, {}
for i, row in ipairs(require("header_type_table")) do
  local name, smallest, largest, converter = table.unpack(row)
  local convert = converter == "read_amqp_value" and amqp.read or assert(header_values[converter:match("([%w_]+)>?$")])
  local is_reversed, most = converter:find("^little_endian"), tonumber(largest) or math.huge
  type_names[i], types[name] = name, function(data)
    if #data >= smallest and #data <= most then return convert(is_reversed and data:reverse() or data) end
  end
end

-- By the name in lower case, the types to try.
local framework_types = {}
for _, row in ipairs(require("framework_header_table")) do
  local name = row[1]:lower()
  framework_types[name] = framework_types[name] or {}
  table.insert(framework_types[name], { read = types[row[2]], may_be_printable = row[3] })
end

-- They may be plain text beside encoded application properties.
local MESSAGE_PROPERTIES = {}
for _, name in ipairs(require("amqp_property_table")) do MESSAGE_PROPERTIES[name] = true end

local UNKNOWN_NAME = {}
-- Returns the list of a framework's types for a name, or a table with the `user_type`.
local types_for
local loaded_preference

function typed_headers.load()
  if settings.header_types == loaded_preference then return end
  loaded_preference = settings.header_types
  local assignments = {}
  for typed in loaded_preference:gmatch("[^, \t][^,]*") do
    local pattern, name = typed:match("^(.+)=([^= \t]*)[ \t]*$")
    if types[name] then
      assignments[#assignments + 1] = { matches = wildcard_test(pattern), user_type = name }
    else
      report_failure(("kparse.header_types: invalid header type '%s' (expected NAME=TYPE, with one of %s)")
        :format(typed, table.concat(type_names, ", ")))
    end
  end
  types_for = bytes.cached(function(name)
    for _, assignment in ipairs(assignments) do
      if assignment.matches(name) then return assignment end
    end
    return framework_types[name:lower()] or UNKNOWN_NAME
  end)
end

-- Whether this binary header is most unlikely to be an AMQP value by chance.
local function proves_amqp(name, value, integer, is_time)
  if name:find("^x%-opt%-") or name:find("^iothub%-") then return true end
  if is_time then return integer:tonumber() >= YEAR_2000 and integer:tonumber() < YEAR_2100 end
  return amqp.text_in(value)
end

-- Short AMQP values look like text: "A" is true, and "US" is 83. So the whole record decides whether "none", "some" or
-- "all" of its headers are AMQP. Of "some", only those that are not text are decoded.
local function share_of_amqp(batch, record)
  if batch.amqp_record == record.start then return batch.amqp_share end
  local is_proven, is_mixed = false, false
  for name, value in secrets.shown_headers(batch, record) do
    local text, integer, is_time = amqp.read(value or "")
    if text then
      is_proven = is_proven or not bytes.is_printable(value) and proves_amqp(name, value, integer, is_time)
    else
      is_mixed = is_mixed or value and not MESSAGE_PROPERTIES[name]
    end
  end
  batch.amqp_record, batch.amqp_share = record.start, not is_proven and "none" or is_mixed and "some" or "all"
  return batch.amqp_share
end

-- Returns the decoded value of a header of the record, or nil, and an Int64 if it is an integer or a time. The third
-- result is the type that the preference header_types gives it, if any.
function typed_headers.read(batch, record, name, value)
  if not value then return nil end
  local known = types_for(name)
  if known.user_type then
    local text, integer = types[known.user_type](value)
    return text, integer, known.user_type
  end
  for i = 1, #known do
    -- Text shows that another producer uses the name.
    if known[i].may_be_printable or not bytes.is_printable(value) then
      local text, integer = known[i].read(value)
      if text then return text, integer end
    end
  end
  local text, integer = amqp.read(value)
  -- The rest of a malformed record is missing as evidence.
  local share = text and record.parts == records.WHOLE and share_of_amqp(batch, record) or "none"
  if share == "none" then return nil end
  if (share == "all" and not MESSAGE_PROPERTIES[name]) or not bytes.is_printable(value) then return text, integer end
end

return typed_headers
