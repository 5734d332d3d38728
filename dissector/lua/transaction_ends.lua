-- SPDX-License-Identifier: GPL-2.0-or-later
-- The outcomes of transactions that a successful EndTxn proves, by the rules of the plugin's transaction_ends.h.
--
-- An epoch of a producer may have an `outcome` and a `current` transaction. That has its `witness`, which is the
-- connection to the coordinator, that connection's `losses` at the start, and what the producer has `asked` for.
local transaction_ends = {}

local FIRST_OF_BROKERS, FIRST_WITH_NEW_EPOCHS = 4, 5
local epochs

function transaction_ends.reset()
  epochs = {}
end

-- `producer` has the bytes of the producer id and its epoch.
local function epoch_of(message, producer)
  local key = producer .. message.connection.client_host .. " " .. message.transactional_id
  epochs[key] = epochs[key] or {}
  return epochs[key]
end

-- Gives a write its `epoch`, and its `transaction` if that is known.
function transaction_ends.add_write(message, write, producer)
  local epoch = epoch_of(message, producer)
  write.epoch = epoch
  if message.is_late then return end
  if epoch.current and epoch.current.asked then epoch.current = nil end
  write.transaction = epoch.current
end

-- "committed", "aborted" or nil.
function transaction_ends.outcome_of(write)
  return write.transaction and write.transaction.outcome or write.epoch and write.epoch.outcome
end

-- For AddPartitionsToTxn and EndTxn. The exchange gets the `call`.
function transaction_ends.add_request(message)
  local connection, at, ends = message.connection, message.producer_at, message.api.name == "EndTxn"
  if not ends and message.version >= FIRST_OF_BROKERS then return end
  if message.is_late or not (message.is_sound and message.transactional_id) then
    connection.losses = connection.losses + 1
    return
  end
  local epoch = epoch_of(message, message.data:sub(at + 1, at + 10))
  local asked = ends and (message.data:byte(at + 11) == 0 and "aborted" or "committed")
  message.exchange.call = { epoch = epoch, connection = connection, asked = asked }
  local current = asked and epoch.current
  if not current then return end
  if current.asked == asked or current.witness == connection then current.asked = asked else epoch.current = nil end
end

function transaction_ends.add_response(message, call)
  local epoch, connection, succeeded = call.epoch, call.connection, message.is_sound and #message.errors == 0
  local current = epoch.current
  local is_unbroken = current and current.witness.losses == current.losses
  if not call.asked then
    local continues = is_unbroken and not current.asked and current.witness == connection
    epoch.current = succeeded and (continues and current or { witness = connection, losses = connection.losses }) or nil
  elseif succeeded then
    if message.version >= FIRST_WITH_NEW_EPOCHS then epoch.outcome = call.asked end
    if not current or current.asked ~= call.asked then return end
    current.outcome, epoch.current = is_unbroken and call.asked or nil, nil
  end
end

return transaction_ends
