-- SPDX-License-Identifier: GPL-2.0-or-later
-- Returns a function that says whether a string matches the wildcards. It takes the first place for each piece between
-- two stars, because one Lua pattern with several stars would try all of them.
return function(pattern)
  local pieces = {}
  for piece in (pattern .. "*"):gmatch("([^*]*)%*") do
    pieces[#pieces + 1] = piece:gsub("[][^$()%%.+-]", "%%%0"):gsub("%?", ".")
  end
  pieces[1] = "^" .. pieces[1]
  pieces[#pieces] = pieces[#pieces] .. "$"
  return function(text)
    local stop = 0
    for i = 1, #pieces do
      stop = select(2, text:find(pieces[i], stop + 1))
      if not stop then return false end
    end
    return true
  end
end
