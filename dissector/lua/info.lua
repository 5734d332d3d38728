-- SPDX-License-Identifier: GPL-2.0-or-later
-- Says what a message is about, by the schema's `info` statements (libkparse/gen/info.h). It does the same as
-- libkparse/src/protocol/info/info.cpp, and tests/dissector/info_test.py compares the two.
local collected = require("collected")
local consumer_protocol = require("consumer_protocol")
local login = require("login")
local info = {}

local MOST_TOPICS, MOST_VALUES, MOST_PARTITIONS = 2, 3, 64
-- A list of this many bytes gets no further value.
local FULL_LIST = 160

local forms = {}

local function names_in(term)
  term.names = {}
  for path in term.paths:gmatch("[^,]+") do
    local names = {}
    for name in path:gmatch("[^.]+") do names[#names + 1] = name end
    table.insert(term.names, names)
  end
  return term.names
end

local function follow(found, scope, names, depth)
  local row = scope.steps.by_name[names[depth]]
  local place = row and collected.place(scope, row)
  if not place then return end
  local is_list = row.array or row.steps
  if depth < #names then
    for i = 1, is_list and #place or 0 do follow(found, place[i], names, depth + 1) end
    return
  end
  if is_list and place.count == 0 then found.has_empty = true end
  if is_list and place.count < 0 then found.has_null = true end
  for i = 1, is_list and #place or 1 do
    found[#found + 1] = { row, is_list and place[i] or place, scope }
  end
end

-- Returns the row, the position or scope, and the enclosing scope of each value that the term's paths lead to.
local function values_of(term, scope)
  local found = {}
  for _, names in ipairs(scope and (term.names or names_in(term)) or found) do follow(found, scope, names, 1) end
  return found
end

local function terms(message, list, scope)
  local text = ""
  for i = 1, #list do
    local term = list[i]
    local value = forms[term.form](message, term, scope)
    if value ~= "" then
      local before = term.before or ""
      text = (text == "" and before:match("^[ ,:-]*(.*)") or text .. before) .. value .. (term.after or "")
    end
  end
  return text
end

local function items_of(message, list, scope)
  local texts = {}
  for _, item in ipairs(list) do
    item.alone = item.alone or { item }
    local text = terms(message, item.alone, scope)
    if text ~= "" then texts[#texts + 1] = text end
  end
  return table.concat(texts, " · ")
end

local function and_more(count)
  return count > 0 and " and " .. count .. " more" or ""
end

local function words_for_empty(message, term)
  return #message.errors == 0 and term.argument or ""
end

-- Returns a form that lists the first distinct results of describe(message, term, row, place).
local function list_of(describe, separator, most, noun)
  return function(message, term, scope)
    local found, text, seen, count, more = values_of(term, scope), "", {}, 0, 0
    for i = 1, #found do
      if count == most or #text >= FULL_LIST then
        more = #found - i + 1
        break
      end
      local value = describe(message, term, found[i][1], found[i][2])
      if value ~= "" and not seen[value] then
        text, seen[value], count = count == 0 and value or text .. separator .. value, true, count + 1
      end
    end
    if count == 0 and term.parts and found.has_empty then return words_for_empty(message, term) end
    return text .. and_more(more) .. (noun and more > 0 and " " .. noun .. (more == 1 and "" or "s") or "")
  end
end

local function values_by(describe)
  return list_of(describe, ", ", MOST_VALUES)
end

local function parts_of(message, term, _, scope)
  return terms(message, term.parts, scope)
end

function forms.sequence(message, term, scope)
  return terms(message, term.parts, scope)
end

forms.each = list_of(parts_of, "; ", MOST_VALUES)
forms.value = values_by(function(message, _, row, at) return collected.text(message, row, at) end)

forms.number = values_by(function(message, _, row, at)
  local number, digits = collected.integer(message, row, at)
  return number >= 0 and digits or ""
end)

forms.choice = values_by(function(message, term, _, at)
  return term.argument:match(message.data:byte(at + 1) ~= 0 and "^[^/]*" or "[^/]*$")
end)

forms.sasl = values_by(function(message, _, row, at)
  local token = collected.content(message, row, at)
  return token and login.describe(message.exchange.mechanism, token) or ""
end)

forms.consumer = values_by(function(message, term, row, at)
  local data, start = collected.content(message, row, at)
  if data == "" then return words_for_empty(message, term) end
  local kind, inner, scope
  if data then kind, inner, scope = consumer_protocol.collect(message, row, start, #data) end
  if not kind then return "" end
  local text = items_of(inner, kind.info, scope)
  return text ~= "" and text or words_for_empty(message, term)
end)

local list_of_topics = list_of(parts_of, ", ", MOST_TOPICS, "topic")

-- A healthy topic beside an error would seem to have it.
function forms.topics(message, term, scope)
  return message.has_placed_error and "" or list_of_topics(message, term, scope)
end

function forms.group(message, term, scope)
  local text = forms.value(message, term, scope)
  local of_request = text == "" and not message.is_request and message.exchange.group
  return of_request and collected.shown(of_request, collected.LONGEST_NAME) or text
end

function forms.count(_, term, scope)
  local count = #values_of(term, scope)
  return count > 0 and count .. " " .. term.argument .. (count == 1 and "" or "s") or ""
end

function forms.null(_, term, scope)
  return values_of(term, scope).has_null and term.argument or ""
end

function forms.topic(message, term, scope)
  local by_id = ""
  for _, value in ipairs(values_of(term, scope)) do
    local text = collected.text(message, value[1], value[2])
    if value[1].type == "string" and text ~= "" then return text end
    if by_id == "" then by_id = text end
  end
  return by_id
end

-- "0-2,5"
local function ranges_of(numbers)
  table.sort(numbers)
  local texts, first = {}, numbers[1]
  for i, number in ipairs(numbers) do
    if i == #numbers or numbers[i + 1] - number > 1 then
      texts[#texts + 1], first = (number == first and "%.0f" or "%.0f-%.0f"):format(first, number), numbers[i + 1]
    end
  end
  return table.concat(texts, ",")
end

function forms.partitions(message, term, scope)
  local found, shown = values_of(term, scope), {}
  if #found == 0 then return "" end
  if not term.argument and #found > MOST_PARTITIONS then return "[" .. #found .. " partitions]" end
  term.offset = term.offset or term.argument and { { form = "value", paths = term.argument, before = "@" } }
  for i = 1, term.offset and math.min(#found, MOST_VALUES) or #found do
    local number, digits = collected.integer(message, found[i][1], found[i][2])
    shown[i] = term.offset and digits .. terms(message, term.offset, found[i][3]) or number
  end
  return "[" .. (term.offset and table.concat(shown, ",") .. and_more(#found - #shown) or ranges_of(shown)) .. "]"
end

-- Only beside an error code, because some responses say "NONE" otherwise.
function forms.reason(message, term, scope)
  if #message.errors == 0 then return "" end
  for _, value in ipairs(values_of(term, scope)) do
    local text = value[3].error_code and collected.text(message, value[1], value[2]) or ""
    if text ~= "" then return text end
  end
  return ""
end

-- Returns each item after " · ". `scope` is the collected body, or nil if it was not read.
function info.of(message, scope)
  local text = items_of(message, message.api[message.is_request and "request" or "response"].info, scope)
  return text == "" and "" or " · " .. text
end

return info
