-- SPDX-License-Identifier: GPL-2.0-or-later
-- Offers the statistics as options of `tshark -z` and as windows.
--
-- Lua cannot pass data to a tap. So while a statistic is open, each message fills a `tally`, and a listener adds those
-- of the packets that match its filter. A statistic has an `option`, a `title`, and the functions
-- add(total, tally) and format(total, filter).
local statistics = {}

local listeners, current_packet, tallies = 0, nil, {}

-- Returns nil if no statistic is open. A packet may be dissected twice in a row, so `key` identifies the message.
function statistics.new_tally(packet, key)
  if listeners == 0 then return nil end
  if packet ~= current_packet then current_packet, tallies = packet, {} end
  tallies[key] = {}
  return tallies[key]
end

function statistics.reset()
  current_packet, tallies = nil, {}
end

local function listen(statistic, filter, show)
  local is_valid, listener = pcall(Listener.new, "frame", filter ~= "" and filter or nil)
  if not is_valid then return nil, "kparse: " .. tostring(listener):gsub("^.-tap:%s*", "") end
  local total = {}
  function listener.reset() total = {} end
  function listener.packet(pinfo)
    if pinfo.number ~= current_packet then return end
    for _, tally in pairs(tallies) do statistic.add(total, tally) end
  end
  function listener.draw() show(statistic.format(total, filter)) end
  listeners = listeners + 1
  return listener
end

local function open_window(statistic, filter)
  local window
  local listener, why = listen(statistic, filter, function(text) window:set(text) end)
  if not listener then return report_failure(why) end
  window = TextWindow.new(statistic.title)
  window:set_atclose(function()
    listener:remove()
    listeners = listeners - 1
  end)
  retap_packets()
end

local function run_option(statistic, argument)
  local filter = argument:sub(#statistic.option + 1):gsub("^,", "")
  if gui_enabled() then return open_window(statistic, filter) end
  local listener, why = listen(statistic, filter, io.write)
  if listener then return end
  io.stderr:write(why, "\n")
  os.exit(1) -- As tshark does for its own statistics.
end

function statistics.register(statistic)
  register_stat_cmd_arg(statistic.option, function(argument) run_option(statistic, argument) end)
  if not gui_enabled() then return end
  register_menu(statistic.title, function() open_window(statistic, get_filter() or "") end,
    MENU_PACKET_STAT_UNSORTED or MENU_STAT_UNSORTED)
end

return statistics
