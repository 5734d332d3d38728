-- SPDX-License-Identifier: GPL-2.0-or-later
-- Repeats a warning on tshark's standard error, because scripts seldom print expert items, and a filter hides them.
local notices = {}

local printed, deferred = {}, {}

-- Prints each text once for a capture. `packet` is a number, or nil.
function notices.print(text, packet)
  if printed[text] or gui_enabled() then return end
  printed[text] = true
  io.stderr:write("kparse: ", packet and ("packet %.0f: "):format(packet) or "", text, ".\n")
end

-- For a warning of the first pass that later packets may disprove. At the end of the capture, text_of() returns its
-- text, or nil.
function notices.defer(packet, text_of)
  if not gui_enabled() then deferred[#deferred + 1] = { packet = packet, text_of = text_of } end
end

-- A second pass prints the warnings itself.
function notices.forget_deferred()
  if deferred[1] then deferred = {} end
end

-- Wireshark has this called both before and after a capture.
function notices.reset()
  for _, notice in ipairs(deferred) do
    local text = notice.text_of()
    if text then notices.print(text, notice.packet) end
  end
  printed, deferred = {}, {}
end

return notices
