-- SPDX-License-Identifier: GPL-2.0-or-later
-- Matches * and ? by the rules of libkparse's wildcards.h.
local bytes = require("bytes")

-- A byte that begins no UTF-8 character counts as one.
local function after_character(text, at)
  local lead = text:byte(at)
  local size = lead >= 240 and 4 or lead >= 224 and 3 or lead >= 194 and 2 or 1
  return at + (size > 1 and bytes.is_utf8(text:sub(at, at + size - 1)) and size or 1)
end

-- A piece is a list of strings, with a ? between each two. Returns the index after it, if it matches at `at`.
local function after_piece(piece, text, at)
  for i, part in ipairs(piece) do
    if i > 1 then
      if at > #text then return nil end
      at = after_character(text, at)
    end
    if text:sub(at, at + #part - 1) ~= part then return nil end
    at = at + #part
  end
  return at
end

-- The same for the first match from `at` on. The last piece must end with the text.
local function find_piece(piece, text, at, is_last)
  while true do
    at = text:find(piece[1], at, true)
    if not at then return nil end
    local after = after_piece(piece, text, at)
    if after and (not is_last or after > #text) then return after end
    if at > #text then return nil end
    at = piece[1] == "" and after_character(text, at) or at + 1
  end
end

-- Returns a function that says whether a string matches. It takes the first place for each piece between two stars,
-- so its time is not exponential.
return function(pattern)
  local pieces = {}
  for between_stars in (pattern .. "*"):gmatch("([^*]*)%*") do
    local piece = {}
    for part in (between_stars .. "?"):gmatch("([^?]*)%?") do piece[#piece + 1] = part end
    pieces[#pieces + 1] = piece
  end
  local ends_in_star = pattern:sub(-1) == "*"
  return function(text)
    local at = after_piece(pieces[1], text, 1)
    for i = 2, #pieces do at = at and find_piece(pieces[i], text, at, i == #pieces and not ends_in_star) end
    return at ~= nil and (ends_in_star or at > #text)
  end
end
