-- SPDX-License-Identifier: GPL-2.0-or-later
-- Repeats a warning on tshark's standard error, because scripts seldom print expert items, and a filter hides them.
local notices = {}

local printed = {}

function notices.reset()
  printed = {}
end

-- Prints each text once for a capture. `packet` is a number, or nil.
function notices.print(text, packet)
  if printed[text] or gui_enabled() then return end
  printed[text] = true
  io.stderr:write("kparse: ", packet and ("packet %.0f: "):format(packet) or "", text, ".\n")
end

return notices
