-- SPDX-License-Identifier: GPL-2.0-or-later
-- The time from the end of a request to the end of its response, for each API; see statistics.lua. The rows are those
-- of the plugin's table. Their index is the API key, and three more rows follow the last API.
local schema = require("schema")
local response_times = { option = "kparse,srt", title = "Kafka (kparse) Response Times" }

local REMARKS = { Fetch = " (long poll)", ShareFetch = " (long poll)", JoinGroup = " (waits)", SyncGroup = " (waits)" }
local names, last_key = {}, 0
for key, api in pairs(schema.apis) do
  names[key], last_key = api.name .. (REMARKS[api.name] or ""), math.max(last_key, key)
end
local EMPTY_POLL_ROWS, UNKNOWN_ROW = { Fetch = last_key + 1, ShareFetch = last_key + 2 }, last_key + 3
for name, index in pairs(EMPTY_POLL_ROWS) do names[index] = name .. " (no data)" end
names[UNKNOWN_ROW] = "unknown APIs"

-- As is_empty_long_poll() of libkparse. Such a response says nothing about the broker's speed.
local function is_empty_long_poll(message, max_wait_ms, ns)
  local allowed_ns = (max_wait_ms or 0) * 1e6
  return not message.has_record_bytes and allowed_ns > 0 and ns >= allowed_ns - allowed_ns / 10
    and ns < allowed_ns + math.max(allowed_ns / 2, 50e6)
end

function response_times.count(message, exchange, ns)
  local api = exchange.api
  local empty_poll_row = api and is_empty_long_poll(message, exchange.max_wait_ms, ns) and EMPTY_POLL_ROWS[api.name]
  message.tally.row, message.tally.ns = empty_poll_row or api and exchange.key or UNKNOWN_ROW, ns
end

function response_times.add(total, tally)
  if not tally.row then return end
  local row = total[tally.row] or { calls = 0, sum = 0.0, min = math.huge, max = 0 }
  row.calls, row.sum = row.calls + 1, row.sum + tally.ns
  row.min, row.max = math.min(row.min, tally.ns), math.max(row.max, tally.ns)
  total[tally.row] = row
end

local function seconds(ns)
  local us = math.floor((ns + 500) / 1000)
  return ("%3.0f.%06.0f"):format(math.floor(us / 1e6), us % 1e6)
end

function response_times.format(total, filter)
  local rule = ("="):rep(67)
  local lines = { "", rule, "Kafka (kparse) SRT Statistics:", "Filter: " .. filter,
    ("Index  %-22s Calls    Min SRT    Max SRT    Avg SRT    Sum SRT"):format("API") }
  for index = 0, UNKNOWN_ROW do
    local row = total[index]
    lines[#lines + 1] = row and ("%5d  %-22s %6d %s %s %s %s"):format(index, names[index], row.calls, seconds(row.min),
      seconds(row.max), seconds(row.sum / row.calls), seconds(row.sum))
  end
  return table.concat(lines, "\n") .. "\n" .. rule .. "\n"
end

return response_times
