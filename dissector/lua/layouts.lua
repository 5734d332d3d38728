-- SPDX-License-Identifier: GPL-2.0-or-later
-- The schema of one version of a message, in the form that body.lua reads fastest. Each is made on its first use.
--
-- A layout has a `version`, whether it is `flexible`, whether it `has_records`, and its `steps`. A step is a row of the
-- schema, or a `run` of adjacent rows of fixed size that matter only to the tree. Rows and runs have the list of all
-- fields that they `fill`. A struct's row has its own `steps`, and `steps.tags` has the tagged rows by their tags.
-- `steps.by_name` has all rows, and `steps.in_row` those for a collapsed row. A row in a run has its `run_step`.
-- In a struct with an error code, the row after which both that and its topic or partition are known `ends_place`.
local fields = require("fields")
local layouts = {}

local SIZES = { bool = 1, int8 = 1, int16 = 2, uint16 = 2, int32 = 4, uint32 = 4, int64 = 8, float64 = 8, uuid = 16 }

-- The `role` of a row says what the dissector itself needs it for. Most roles are marks of the schema.
local ROLES_BY_MARK = { error = true, topicId = true, acks = true, maxWait = true, configSensitive = true,
  topic = true, group = true, configName = true, configValue = true, protocolType = true, transactionalId = true,
  mechanism = true }
local ROLES_BY_PATH = {
  ["ProduceResponse.responses.partitionResponses.baseOffset"] = "baseOffset",
  ["ProduceResponse.responses.partitionResponses.logAppendTimeMs"] = "appendTime",
  ["FetchSnapshotResponse.topics.partitions.position"] = "snapshotPosition",
  ["FetchResponse.responses.partitions.abortedTransactions.producerId"] = "abortedProducer",
  ["FetchResponse.responses.partitions.abortedTransactions.firstOffset"] = "abortedOffset",
  ["FetchRequest.replicaId"] = "replicaId",
  ["FetchRequest.replicaState.replicaId"] = "replicaId",
  ["FetchRequest.sessionEpoch"] = "sessionEpoch",
  ["FetchRequest.topics.partitions.fetchOffset"] = "fetchOffset",
  ["AddPartitionsToTxnRequest.v3AndBelowProducerId"] = "producerId",
  ["EndTxnRequest.producerId"] = "producerId",
  ["FindCoordinatorRequest.key"] = "coordinatorKey",
  ["FindCoordinatorRequest.coordinatorKeys"] = "coordinatorKey",
}
local PLACE_MARKS = { error = "error", partition = "partition", topic = "topic", topicId = "topic" }
local GENERAL_FIELDS = { partition = { fields.partition }, topicId = { fields.topic_id } }
local OLDER_LAYOUT = "Laid out as an older release did under the same version number"
local OTHER_VERSION = "Laid out as another version than the header says"

local function row_in(version, source, path)
  local row = {}
  for name, value in pairs(source) do row[name] = value end
  row.size, row.role = SIZES[row.type], ROLES_BY_PATH[path] or ROLES_BY_MARK[row.mark] and row.mark
  if row.mark == "metadata" or row.mark == "assignment" then row.type = "consumer_data" end
  row.is_nullable = row.nullable and version >= row.nullable and version <= (row.last_nullable or version)
  row.aliases, row.fill = {}, { row.field, table.unpack(GENERAL_FIELDS[row.mark] or {}) }
  row.short_fields = {}
  for i, name in ipairs(source.short_names or {}) do
    row.short_fields[i], row.fill[#row.fill + 1] = fields[name], fields[name]
  end
  for _, alias in ipairs(source.aliases or {}) do
    if version >= alias.first and version <= alias.last then
      table.insert(row.aliases, alias)
      table.insert(row.fill, alias.field)
    end
  end
  return row
end

local function append_to_run(steps, row)
  if #steps == 0 or not steps[#steps].run then steps[#steps + 1] = { run = {}, size = 0, fill = {} } end
  local step = steps[#steps]
  row.run_step, row.run_offset = step, step.size
  step.run[#step.run + 1], step.size = row, step.size + row.size
  for _, field in ipairs(row.fill) do table.insert(step.fill, field) end
end

-- Returns what the rows of a struct are about: a "partition", a "topic" or nil. `outer` is the enclosing struct's.
local function mark_place(rows, outer)
  local found = {}
  for _, row in ipairs(rows) do
    local kind = not row.array and (row.type == "records" and "records" or PLACE_MARKS[row.mark])
    if kind then found[kind] = row end
    if kind and kind ~= "records" and not row.tagged then found.last = row end
  end
  local place = found.partition and (found.topic or outer) and "partition" or found.topic and "topic" or outer
  if found.error and found.last then found.last.ends_place = place end
  if found.error and found.error.tagged then found.error.ends_place = place end
  if found.partition and (found.error or found.records) then found.partition.role = "partition" end
  return place
end

local function steps_of(layout, sources, prefix, outer_place)
  local steps, rows, version = { tags = {}, by_name = {}, in_row = {} }, {}, layout.version
  for _, source in ipairs(sources) do
    if version >= source.first and version <= source.last then
      rows[#rows + 1] = row_in(version, source, prefix .. "." .. source.name)
    end
  end
  local place = mark_place(rows, outer_place)
  for _, row in ipairs(rows) do
    row.steps = row.fields and steps_of(layout, row.fields, prefix .. "." .. row.name, place)
    steps.by_name[row.name], steps.in_row[#steps.in_row + 1] = row, row.in_row and row or nil
    layout.has_records = layout.has_records or row.type == "records"
    if row.tagged and version >= row.tagged then
      steps.tags[row.tag] = row
    elseif row.size and not (row.array or row.role) then
      append_to_run(steps, row)
    else
      steps[#steps + 1] = row
    end
  end
  return steps
end

-- Returns the layouts that a message may have, the usual one first. Preview releases had others under the same version.
-- A broker responds in version 0 if it lacks the version of an ApiVersions request, and so did 0.9 for a failed Produce
-- or Fetch.
function layouts.of(api, is_request, version)
  local kind = is_request and api.request or api.response
  if version < 0 then return {} end
  if version > api.last then version = api.last + 1 end
  kind.layouts = kind.layouts or {}
  if kind.layouts[version] then return kind.layouts[version] end

  local all = {}
  local function add(rows, layout)
    all[#all + 1], layout.steps = layout, steps_of(layout, rows, api.name .. (is_request and "Request" or "Response"))
  end
  if version <= api.last then add(kind.fields, { version = version, flexible = version >= api.flexible }) end
  for _, other in ipairs(kind.alternatives or {}) do
    if other.version == version then
      add(other.fields, { version = version, flexible = other.flexible, remark = OLDER_LAYOUT })
    end
  end
  local old_broker = version == 1 and (api.name == "Produce" or api.name == "Fetch")
  if not is_request and version > 0 and (old_broker or api.name == "ApiVersions") then
    add(kind.fields, { version = 0, flexible = false, remark = old_broker and OTHER_VERSION })
  end
  kind.layouts[version] = all
  return all
end

-- The layout of a subscription or an assignment.
function layouts.of_data(kind, name, version)
  kind.layouts = kind.layouts or {}
  local layout = kind.layouts[version] or { version = version, flexible = false }
  kind.layouts[version], layout.steps = layout, layout.steps or steps_of(layout, kind.fields, name)
  return layout
end

return layouts
