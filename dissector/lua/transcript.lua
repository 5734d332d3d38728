-- SPDX-License-Identifier: GPL-2.0-or-later
-- The messages and records of a connection as text, in the format of the plugin's transcript; see statistics.lua. Its
-- argument is the number of a TCP stream, a display filter, or empty.
--
-- Only the listener knows which packets match. So a tally has just a message's `summary` and its `entries`, and the
-- lines are written later.
local batches = require("batches")
local bytes = require("bytes")
local fate = require("fate")
local items = require("items")
local linked_batches = require("linked_batches")
local secrets = require("secrets")
local selection = require("selection")
local statistics = require("statistics")
local topics = require("topics")
local typed_headers = require("typed_headers")
local transcript = { option = "kparse,transcript", title = "Kafka Transcript", shows_copies = true }

local MOST_WINDOW_BYTES = 8 * 1048576
local NOTHING = "No Kafka messages were decoded in the selected packets. For TLS, set tls.keylog_file.\n"
local CUT = "Only the first 8 MiB are shown. For all, run tshark -2 -q -r FILE -z kparse,transcript,STREAM\n\n"
-- Later lines of a value are indented, so that none can pass for a message or a header.
local LINE_BREAKS = { ["\n"] = "\n        | ", ["\r"] = "\\r" }
local has_window, selected_packet, selected_stream = gui_enabled(), nil, nil

local function is_stream(argument)
  return argument:find("^%d+$")
end

-- A field is in the tree only if a filter names it. An extractor for tcp.stream would slow down every capture.
function transcript.filter_of(argument)
  if is_stream(argument) then return "tcp.stream == " .. argument end
  return (argument == "" and "" or "(" .. argument .. ") && ") .. "(tcp.stream || frame)"
end

-- The arguments are the fields of a packet. In a tunnel, the last connection is the inner one.
local function stream_among(...)
  local stream
  for _, field in ipairs({ ... }) do
    if field.name == "tcp.stream" then stream = ("%.0f"):format(field.value) end
  end
  return stream
end

local function add_entry(message, entry)
  local entries = message.tally.entries or {}
  entry.place = message.is_unmatched and "(topic and partition unknown)"
    or ("%s-%.0f"):format(topics.label(message), message.partition or -1)
  message.tally.entries, entries[#entries + 1] = entries, entry
end

function transcript.add_record(message, batch, record)
  if selection.is_active and not selection.has_record(message, batch, record) then return end
  local entry = { batch = batch, offset = linked_batches.log_offset(message, batch, record) }
  entry.remark = fate.remark(batch.evidence, fate.of(batch.evidence, entry.offset))
  for name, value in pairs(record) do entry[name] = value end
  add_entry(message, entry)
end

function transcript.add_unreadable_batch(message, why)
  add_entry(message, { failure = why })
end

-- Call this after each message, and for skipped bytes. `summary` is the text of the Info column.
function transcript.add_message(packet, step, summary)
  statistics.tally_of(packet.number, step).summary = (step.from_client and "->  " or "<-  ") .. summary
end

-- Names from a capture may hold control characters.
local function without_controls(text)
  return bytes.is_printable(text) and text or (text:gsub("[^ -~]", "?"))
end

local function write(total, line)
  total.size = (total.size or 0) + #line + 1
  if not has_window then return io.write(line, "\n") end
  if total.size <= MOST_WINDOW_BYTES then total[#total + 1] = line .. "\n" end
end

local function write_part(total, name, data)
  -- A label would escape these characters.
  local lines = data and data:find("[\t\n\r]") and bytes.is_text(data) and data:gsub("[\n\r]", LINE_BREAKS)
  write(total, "      " .. name .. ": " .. (lines or bytes.label(data, 2 * #(data or ""))))
end

local function write_record(total, record)
  local batch = record.batch
  local title = "    " .. without_controls(record.place) .. "@" .. (record.offset and tostring(record.offset) or "?")
  local key = secrets.shown_key(batch, record)
  if batch.control then return write(total, title .. " " .. batches.control_type(batch, key)) end
  write(total, title .. (record.remark and " [" .. record.remark .. "]" or "") .. (batch.cut and " [unverified]" or ""))
  write_part(total, "key", key)
  for name, data in secrets.shown_headers(batch, record) do
    write_part(total, "header " .. without_controls(name), typed_headers.read(batch, record, name, data) or data)
  end
  write_part(total, "value", secrets.shown_value(batch, record))
end

function transcript.add(total, tally, pinfo, argument)
  if not tally.summary or has_window and (total.size or 0) > MOST_WINDOW_BYTES then return end
  if total.packet ~= pinfo.number then
    total.packet, total.stream = pinfo.number, is_stream(argument) and argument or stream_among(all_field_infos())
  end
  write(total, ("packet %.0f  %.9f s  stream %s  %s"):format(pinfo.number, pinfo.rel_ts, total.stream or "?",
    without_controls(tally.summary)))
  for _, entry in ipairs(tally.entries or {}) do
    if entry.failure then
      write(total, "    " .. without_controls(entry.place) .. ": unreadable batch: " .. entry.failure)
    else
      write_record(total, entry)
    end
  end
end

function transcript.format(total, argument)
  if not has_window then return total.size and "" or NOTHING end
  -- Qt takes the text for HTML if its first line has a tag, so that line has nothing from the capture.
  return (is_stream(argument) and "TCP stream " .. argument or "Selected packets") .. "\n\n"
    .. (not total.size and NOTHING or total.size > MOST_WINDOW_BYTES and CUT or "") .. table.concat(total)
end

-- Call this before a packet's first message. The GUI dissects the selected packet again, with a visible tree.
function transcript.note_packet(packet)
  if not (has_window and items.visible and packet.visited) or packet.number == selected_packet then return end
  selected_packet, selected_stream = packet.number, stream_among(all_field_infos())
end

function transcript.reset()
  selected_packet, selected_stream = nil, nil
end

local function open_window(stream)
  if not stream then return report_failure("Select a packet with a Kafka message first.") end
  statistics.open_window(transcript, stream)
end

function transcript.register()
  statistics.register_option(transcript)
  if not has_window then return end
  register_menu(transcript.title, function() open_window(selected_stream) end, MENU_TOOLS_UNSORTED)
  -- It exists since Wireshark 4.2, and cannot add to the submenu Follow.
  if not register_packet_menu then return end
  register_packet_menu("Follow " .. transcript.title, function(...) open_window(stream_among(...)) end, "kparse")
end

return transcript
