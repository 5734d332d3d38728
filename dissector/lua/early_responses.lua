-- SPDX-License-Identifier: GPL-2.0-or-later
-- Responses that were captured before their requests. The first pass reads such a response again when its request
-- arrives, because offsets, links and topic names are learned only on that pass.
local items = require("items")
local messages = require("message")
local pairing = require("pairing")
local early_responses = {}

-- Most responses without a request never get one, so only the latest are kept.
local MOST_MESSAGES, MOST_BYTES = 256, 16777216
-- `queue` has the steps from `first` to `last`, and `kept` the bytes and times of each.
local queue, kept, first, last, size

function early_responses.reset()
  queue, kept, first, last, size = {}, {}, 1, 0, 0
end

function early_responses.keep(step, message)
  local data, pinfo = message.data:sub(message.start + 1, message.stop), message.pinfo
  kept[step] = { data = data, stop = message.stop - message.start, number = message.packet,
    pinfo = { rel_ts = pinfo.rel_ts, abs_ts = pinfo.abs_ts } }
  last, queue[last + 1], size = last + 1, step, size + #data
  while last - first >= MOST_MESSAGES or size > MOST_BYTES do
    size, kept[queue[first]] = size - #kept[queue[first]].data, nil
    first, queue[first] = first + 1, nil
  end
end

-- For the step of a request of which an earlier packet has shown that it was sent. new_message() is that of stream.lua.
function early_responses.find(connection, request, budget, new_message)
  local step = pairing.pair_late(connection, request)
  local response = kept[step]
  if not response then return end
  local tvb = ByteArray.new(response.data, true):tvb("Earlier Kafka response")
  local message = new_message(response, nil, tvb, response.data, 0, response.stop, budget)
  items.without_tree(function(tree) messages.response(message, tree, step.exchange, step) end)
end

return early_responses
