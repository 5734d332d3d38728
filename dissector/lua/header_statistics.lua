-- SPDX-License-Identifier: GPL-2.0-or-later
-- The records that have each header, by topic and direction; see statistics.lua. A tally and a total are trees, whose
-- nodes have a `count`, and `children` by name.
local bytes = require("bytes")
local records = require("records")
local topics = require("topics")
local header_statistics = { option = "kparse_headers,tree", title = "Kafka (kparse) Record Headers" }

local WIDEST_COLUMN = 80

-- Returns the child.
local function increase(node, name, count)
  node.children = node.children or {}
  local child = node.children[name] or { count = 0 }
  node.children[name], child.count = child, child.count + count
  return child
end

-- The records of a snapshot are neither produced nor fetched, and those without a request have no topic. A message
-- that is read only to learn from it has no tally.
function header_statistics.covers(message)
  return header_statistics.is_open and message.tally and message.api and message.api.name ~= "FetchSnapshot"
end

function header_statistics.count_record(message, batch, record)
  local all, names = increase(message.tally, "Records", 1), { ["(no headers)"] = record.headers == 0 or nil }
  for name in records.headers(record, batch.data) do
    names[name == "" and "(empty name)" or bytes.clean(name)] = true
  end
  for name in pairs(names) do
    local topic = increase(increase(all, name, 1), topics.label(message), 1)
    increase(topic, message.is_request and "produced" or message.exchange.by_follower and "replicated" or "fetched", 1)
  end
end

function header_statistics.count_unreadable_batch(message)
  increase(message.tally, "Batches that could not be read", 1)
end

function header_statistics.add(total, tally)
  for name, child in pairs(tally.children or {}) do header_statistics.add(increase(total, name, child.count), child) end
end

local function append_rows(rows, node, indent)
  local names, children = {}, node.children or {}
  for name in pairs(children) do names[#names + 1] = name end
  table.sort(names, function(a, b)
    if children[a].count ~= children[b].count then return children[a].count > children[b].count end
    return a < b
  end)
  for _, name in ipairs(names) do
    local count = children[name].count
    local percent = node.count and ("%.2f%%"):format(100 * count / node.count) or "100%"
    rows[#rows + 1] = { indent .. bytes.escaped(name), ("%.0f"):format(count), percent }
    append_rows(rows, children[name], indent .. " ")
  end
end

local function characters_in(text)
  return #text:gsub("[\128-\191]", "")
end

function header_statistics.format(total, filter)
  local rows, width = { { "Topic / Item", "Count", "Percent" } }, 0
  append_rows(rows, total, "")
  for _, row in ipairs(rows) do width = math.min(math.max(width, characters_in(row[1])), WIDEST_COLUMN) end
  for i, row in ipairs(rows) do
    rows[i] = row[1] .. (" "):rep(width - characters_in(row[1])) .. ("  %-13s %s"):format(row[2], row[3])
  end
  local rule = ("-"):rep(width + 23)
  table.insert(rows, 2, rule)
  return ("\n%s\n%s:\n%s%s\n\n%s\n"):format(("="):rep(#rule), header_statistics.title,
    filter ~= "" and "Filter: " .. filter .. "\n" or "", table.concat(rows, "\n"), rule)
end

return header_statistics
