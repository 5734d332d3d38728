-- SPDX-License-Identifier: GPL-2.0-or-later
-- Offers the statistics and the transcript as options of `tshark -z` and as windows.
--
-- Lua cannot pass data to a tap. So while a statistic is open, each message fills a `tally`, and a listener adds those
-- of the packets that match its filter. A statistic has an `option`, a `title`, and the functions
-- add(total, tally, pinfo, argument) and format(total, argument). The argument is a display filter, unless the function
-- filter_of(argument) makes one of it. A statistic `is_open` while it has a listener.
--
-- A statistic gets only one of a message's copies before and after NAT, unless it `shows_copies`. They are recognised
-- by the tally's `connection` and `message`.
local nat_copies = require("nat_copies")
local statistics = {}

local listeners, current_packet, tallies, positions = {}, nil, {}, {}

-- Returns nil if no statistic is open. A packet may be dissected twice in a row, so `key` identifies the message.
function statistics.new_tally(packet, key)
  if not next(listeners) then return nil end
  if packet ~= current_packet then current_packet, tallies, positions = packet, {}, {} end
  positions[key] = positions[key] or #tallies + 1
  tallies[positions[key]] = {}
  return tallies[positions[key]]
end

-- The same, but it keeps the tally that the message has.
function statistics.tally_of(packet, key)
  return packet == current_packet and tallies[positions[key]] or statistics.new_tally(packet, key)
end

function statistics.reset()
  current_packet, tallies, positions = nil, {}, {}
end

local function count_listener(statistic, change)
  local count = (listeners[statistic] or 0) + change
  listeners[statistic], statistic.is_open = count > 0 and count or nil, count > 0
end

local function listen(statistic, argument, show)
  local filter = statistic.filter_of and statistic.filter_of(argument) or argument
  local is_valid, listener = pcall(Listener.new, "frame", filter ~= "" and filter or nil)
  if not is_valid then return nil, "kparse: " .. tostring(listener):gsub("^.-tap:%s*", "") end
  local total, counted = {}, {}
  function listener.reset() total, counted = {}, {} end
  function listener.packet(pinfo)
    if pinfo.number ~= current_packet then return end
    for _, tally in ipairs(tallies) do
      local counts = statistic.shows_copies or not tally.connection
        or nat_copies.counts(counted, tally.connection, tally.message)
      if counts then statistic.add(total, tally, pinfo, argument) end
    end
  end
  function listener.draw() show(statistic.format(total, argument)) end
  count_listener(statistic, 1)
  return listener
end

function statistics.open_window(statistic, argument)
  local window
  local listener, why = listen(statistic, argument, function(text) window:set(text) end)
  if not listener then return report_failure(why) end
  window = TextWindow.new(statistic.title)
  window:set_atclose(function()
    listener:remove()
    count_listener(statistic, -1)
  end)
  retap_packets()
end

local function run_option(statistic, option)
  local argument = option:sub(#statistic.option + 1):gsub("^,", "")
  if gui_enabled() then return statistics.open_window(statistic, argument) end
  local listener, why = listen(statistic, argument, io.write)
  if listener then return end
  io.stderr:write(why, "\n")
  os.exit(1) -- As tshark does for its own statistics.
end

function statistics.register_option(statistic)
  register_stat_cmd_arg(statistic.option, function(option) run_option(statistic, option) end)
end

-- With an entry in the menu Statistics.
function statistics.register(statistic)
  statistics.register_option(statistic)
  if not gui_enabled() then return end
  register_menu(statistic.title, function() statistics.open_window(statistic, get_filter() or "") end,
    MENU_PACKET_STAT_UNSORTED or MENU_STAT_UNSORTED)
end

return statistics
