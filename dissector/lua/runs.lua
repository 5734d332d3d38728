-- SPDX-License-Identifier: GPL-2.0-or-later
-- Puts the bytes of one direction of a TCP connection in order.
--
-- The direction is a list of runs of adjacent bytes, each from the position `start` to `next`. Lua cannot know whether
-- the `gap` before a run will close, so each run is decoded at once. It keeps its `head`, the bytes before its first
-- certain message, for the run before it. Its `parts` are the `size` bytes of an incomplete message, which is decoded
-- at `need` bytes. If that message cannot be completed, the next one `resumes` at a known position.
--
-- Decoding has an `outcome`, which stream.lua describes.
local concat = table.concat
local runs = {}

-- A gap is given up after so many bytes, which is more than a TCP window, or after so many later gaps.
runs.WINDOW = 33554432
local MOST_RUNS, MOST_PIECES = 1024, 64
-- Two messages in a row that decode prove a boundary, or six of which only the sizes fit.
local DECODED, FRAMED, CERTAIN = 3, 1, 6

-- `shown` has the steps of the messages that may be decoded a second time, by their bytes.
function runs.new()
  return { shown = {} }
end

local function new_run(list, start, before)
  local resumes = before and (before.resumes or before.need > 0 and before.next - before.size + before.need)
  return { start = start, next = start, size = 0, need = 0, head = {}, doubtful = {}, gap = before and { runs = list },
    resumes = resumes and resumes >= start and resumes or nil }
end

-- Notes where the direction begins, as its SYN says. Returns the gap that this reveals, if any.
function runs.begin(list, position)
  local first = list[1]
  if not first or first.start > position then table.insert(list, 1, new_run(list, position)) end
  list[1].head, list[1].in_step = nil, list[1].in_step or list[1].next == position
  if not first or first == list[1] then return nil end
  first.gap = { runs = list }
  return first.gap
end

-- The bytes of this entry of an outcome may be decoded again. Returns the step that shows them.
function runs.note_shown(list, entry)
  local step = entry.step.repeats or entry.step
  if step == entry.step then step.has_records, step.is_sound = entry.has_records, entry.is_sound end
  local key = step.kind and entry.data:sub(entry.at + 1, entry.stop)
  if key then
    list.shown[key] = list.shown[key] or {}
    table.insert(list.shown[key], step)
  end
  return step
end

-- Once all bytes are decoded in order, none will be decoded again.
function runs.forget_shown(list)
  if next(list.shown) and #list == 1 and not list[1].head and list[1].size == 0 then list.shown = {} end
end

-- The head ends at the position `stop`.
local function close_head(run, stop)
  if not run.head then return end
  run.closed_head, run.head_size, run.head = concat(run.head):sub(1, stop - run.start), stop - run.start, nil
end

local function extend(run, data, size)
  run.next = run.next + size
  if run.head then run.head[#run.head + 1] = data end
end

-- The decoded bytes began at the position `from`.
local function apply(list, run, from, outcome)
  for i = 1, run.head and #outcome or 0 do
    local entry = outcome[i]
    local step = entry.step.repeats or entry
    -- A few bytes from the middle of a message can pass for a whole one, but hardly several times in a row.
    run.evidence = entry.step.skip and 0 or (run.evidence or 0) + (step.is_sound and DECODED or FRAMED)
    if step.has_records or run.evidence >= CERTAIN then
      close_head(run, from + entry.offset)
      break
    end
    table.insert(run.doubtful, runs.note_shown(list, entry))
  end
  local rest, stop = outcome.rest, run.next - outcome.left
  run.parts, run.size, run.need = rest and { rest }, rest and #rest or 0, outcome.need
  run.resumes, run.in_step = outcome.is_cut and stop >= run.next and stop or nil, outcome.in_step
end

local function limit_head(run, is_cut)
  if run.head and (is_cut or run.next - run.start > runs.WINDOW) then close_head(run, run.next) end
end

-- `data` is the captured part of the next `size` bytes. `at` is its position in the frame, if it is there.
local function feed(list, run, data, size, at, decode, is_head)
  local from, missing, earlier_from = run.next, size - #data, is_head and run.size
  extend(run, data, size)
  if run.resumes and run.resumes < run.next then
    local passed = run.resumes - from
    data, at, from, run.resumes, run.in_step = data:sub(passed + 1), at and at + passed, run.resumes, nil, true
  elseif run.size > 0 then
    from, run.parts[#run.parts + 1], run.size = from - run.size, data, run.size + #data
    data, at = (run.size >= run.need or missing > 0) and concat(run.parts), nil
  end
  if data and not run.resumes then
    apply(list, run, from, decode(run, data, run.next - from - #data, at, earlier_from))
  end
  limit_head(run, missing > 0)
end

local function append(target, source)
  for i = 1, #source do target[#target + 1] = source[i] end
end

-- The gap between two runs has closed. The steps of the later one's head are withdrawn, unless they are found again.
-- Returns whether a message stays incomplete nevertheless.
local function join(list, run, later, decode)
  if later.gap then later.gap.is_closed = true end
  later.is_gone = true
  local was_doubtful = run.head ~= nil
  if was_doubtful and not (run.in_step or run.resumes) and run.size == 0 then
    -- Searching the same bytes again would find nothing new.
    append(run.head, later.head or { later.closed_head })
    if #run.head > MOST_PIECES then run.head = { concat(run.head) } end
    if #run.doubtful < #later.doubtful then run.doubtful, later.doubtful = later.doubtful, run.doubtful end
    append(run.doubtful, later.doubtful)
    if not later.head then close_head(run, later.start + (later.head_size or 0)) end
  else
    local is_aligned = run.in_step and not was_doubtful
    for _, step in ipairs(later.doubtful) do step.is_withdrawn = true end
    local size = later.head and later.next - later.start or later.head_size or 0
    if size > 0 then feed(list, run, later.closed_head or concat(later.head), size, nil, decode, true) end
    -- If the earlier run is not at a known boundary, its search may have missed a true message.
    for _, step in ipairs(is_aligned and {} or later.doubtful) do
      if step.kind and step.is_withdrawn then step.is_withdrawn, run.doubtful[#run.doubtful + 1] = false, step end
    end
    if later.head then return false end
    close_head(run, run.next)
  end
  local is_incomplete = run.size > 0 and not (was_doubtful and run.gap)
  run.next, run.parts, run.size, run.need = later.next, later.parts, later.size, later.need
  run.in_step, run.resumes = later.in_step, later.resumes
  return is_incomplete
end

local function give_up_old_gaps(list, current)
  while list[2] and list[1] ~= current and (#list > MOST_RUNS or list[#list].next - list[2].start > runs.WINDOW) do
    table.remove(list, 1)
    list[1].head, list[1].closed_head, list[1].head_size = nil, nil, nil
  end
end

-- The index of the last run that begins at or before `position`, or 0.
local function index_of(list, position)
  local i = #list
  while i > 0 and list[i].start > position do i = i - 1 end
  return i
end

-- Whether these bytes have been added, and have been decoded from a known start.
function runs.has(list, position, size)
  local run = list[index_of(list, position)]
  return run ~= nil and not run.head and position >= run.start + (run.head_size or 0) and position + size <= run.next
end

-- Adds a segment. decode(run, data, missing, at, earlier_from) is called for new bytes in order, and returns an
-- outcome. The bytes from `earlier_from` on, if it is given, are those of earlier segments.
-- Returns the run that has the segment, a new gap if there is one, and whether a message has become impossible to
-- complete. Returns nil for a duplicate.
function runs.add(list, position, data, size, at, decode)
  local i, gap, is_broken = index_of(list, position), nil, false
  if i > 0 and list[i].next >= position + size then return nil end
  if i == 0 or list[i].next < position then
    table.insert(list, i + 1, new_run(list, position, list[i]))
    i, gap = i + 1, list[i + 1].gap
  end
  local run = list[i]
  while true do
    local later = list[i + 1]
    local from, to = run.next - position, later and math.min(size, later.start - position) or size
    local part = to - from == size and data or data:sub(from + 1, to)
    if from < to then feed(list, run, part, to - from, at and at + from, decode) end
    if not (later and later.start == run.next) then break end
    is_broken = join(list, run, table.remove(list, i + 1), decode) or is_broken
  end
  local later = list[i + 1]
  if later and not later.gap then
    gap = { runs = list }
    later.gap = gap
  end
  give_up_old_gaps(list, run)
  return run, gap, is_broken
end

-- Adds a segment that continues the last run, and that has been decoded together with that run's parts. `data` is
-- needed only while the run has a head.
function runs.add_decoded(list, position, data, size, outcome)
  list[1] = list[1] or new_run(list, position)
  local run = list[#list]
  local from, need = run.next - run.size, run.need
  extend(run, data, size)
  apply(list, run, from, outcome)
  -- TCP passes a cut segment without the start of its message.
  if outcome.is_cut and from + need >= run.next then run.resumes = from + need end
  limit_head(run, outcome.is_cut)
  if list[2] then give_up_old_gaps(list, run) end
  return run
end

return runs
