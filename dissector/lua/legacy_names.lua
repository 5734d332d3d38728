-- SPDX-License-Identifier: GPL-2.0-or-later
-- The names that Wireshark 4.0's own dissector gives to numbers (`tshark -G values`), for filters such as
-- kafka.error != "No Error". Lua cannot read them from Wireshark. Other numbers have Kafka's names.
local schema = require("schema")
local APIS = { [2] = "Offsets" }
local CODECS, TIME_TYPES = { [0] = "None", "Gzip", "Snappy", "LZ4", "Zstd" }, { [0] = "CreateTime", "LogAppendTime" }

-- By the members of legacy.lua.
local names = {
  api_key = APIS, request_key = APIS, response_key = APIS, api_versions_api_key = APIS,
  batch_codec = CODECS, message_codec = CODECS, batch_timestamp_type = TIME_TYPES, message_timestamp_type = TIME_TYPES,
  acl_operation = { [0] = "Unknown", "Any", "All", "Read", "Write", "Create", "Delete", "Alter", "Describe",
    "Cluster Action", "Describe Configs", "Alter Configs", "Idempotent Write" },
  acl_permission_type = { [0] = "Unknown", "Any", "Deny", "Allow" },
  acl_resource_pattern_type = { [0] = "Unknown", "Any", "Match", "Literal", "Prefixed" },
  acl_resource_type = { [0] = "Unknown", "Any", "Topic", "Group", "Cluster", "TransactionalId", "DelegationToken" },
  batch_control_batch = { [0] = "Data batch", "Control batch" },
  batch_transactional = { [0] = "Non-transactional", "Transactional" },
  broker_security_protocol_type = { [0] = "PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL" },
  config_operation = { [0] = "Set", "Delete", "Append", "Subtract" },
  config_resource_type = { [0] = "Unknown", [2] = "Topic", [4] = "Broker" },
  config_source = { [0] = "Unknown", "Topic", "Broker (Dynamic)", "Broker (Dynamic/Default)", "Broker (Static)",
    "Default" },
  coordinator_type = { [0] = "Group", "Transaction" },
  election_type = { [0] = "Preferred", "Unclean" },
  isolation_level = { [0] = "Read Uncommitted", "Read Committed" },
  required_acks = { [-1] = "Full ISR", [0] = "Not Required", "Leader" },
  transaction_result = { [0] = "ABORT", "COMMIT" },
  request_frame = frametype.REQUEST, response_frame = frametype.RESPONSE,
}

names.error = {
  [-1] = "Unexpected Server Error", [0] = "No Error", [1] = "Offset Out Of Range", [2] = "Invalid Message",
  [3] = "Unknown Topic or Partition", [4] = "Invalid Message Size", [5] = "Leader Not Available",
  [6] = "Not Leader For Partition", [7] = "Request Timed Out", [8] = "Broker Not Available",
  [10] = "Message Size Too Large", [11] = "Stale Controller Epoch Code", [12] = "Offset Metadata Too Large",
  [14] = "Offsets Load In Progress", [15] = "The Coordinator is not Available", [16] = "Not Coordinator For Consumer",
  [17] = "Invalid topic", [18] = "Message batch larger than configured server segment size",
  [19] = "Not enough in-sync replicas", [20] = "Message(s) written to insufficient number of in-sync replicas",
  [21] = "Invalid required acks value", [22] = "Specified group generation id is not valid",
  [23] = "Inconsistent group protocol", [24] = "Invalid group.id", [25] = "Unknown member",
  [26] = "Invalid session timeout", [27] = "Group rebalance in progress", [28] = "Commit offset data size is not valid",
  [29] = "Topic authorization failed", [30] = "Group authorization failed", [31] = "Cluster authorization failed",
  [32] = "Invalid timestamp", [33] = "Unsupported SASL mechanism", [34] = "Illegal SASL state",
  [35] = "Unsupported version", [36] = "Topic already exists", [37] = "Invalid number of partitions",
  [38] = "Invalid replication-factor", [39] = "Invalid replica assignment", [40] = "Invalid configuration",
  [41] = "Not controller", [42] = "Invalid request", [43] = "Unsupported for Message Format", [44] = "Policy Violation",
  [45] = "Out of Order Sequence Number", [46] = "Duplicate Sequence Number", [47] = "Invalid Producer Epoch",
  [48] = "Invalid Transaction State", [49] = "Invalid Producer ID Mapping", [50] = "Invalid Transaction Timeout",
  [51] = "Concurrent Transactions", [52] = "Transaction Coordinator Fenced",
  [53] = "Transactional ID Authorization Failed", [54] = "Security Disabled", [55] = "Operation not Attempted",
  [56] = "Kafka Storage Error", [57] = "Log Directory not Found", [58] = "SASL Authentication failed",
  [59] = "Unknown Producer ID", [60] = "Partition Reassignment in Progress", [61] = "Delegation Token Auth Disabled",
  [62] = "Delegation Token not Found", [63] = "Delegation Token Owner Mismatch",
  [64] = "Delegation Token Request not Allowed", [65] = "Delegation Token Authorization Failed",
  [66] = "Delegation Token Expired", [67] = "Supplied Principal Type Unsupported", [68] = "Not Empty Group",
  [69] = "Group ID not Found", [70] = "Fetch Session ID not Found", [71] = "Invalid Fetch Session Epoch",
  [72] = "Listener not Found", [73] = "Topic Deletion Disabled", [74] = "Fenced Leader Epoch",
  [75] = "Unknown Leader Epoch", [76] = "Unsupported Compression Type", [77] = "Stale Broker Epoch",
  [78] = "Offset not Available", [79] = "Member ID Required", [80] = "Preferred Leader not Available",
  [81] = "Group Max Size Reached", [82] = "Fenced Instance ID",
  [83] = "Eligible topic partition leaders are not available", [84] = "Leader election not needed for topic partition",
  [85] = "No partition reassignment is in progress",
  [86] = "Deleting offsets of a topic is forbidden while the consumer group is actively subscribed to it",
  [87] = "This record has failed the validation on broker and hence will be rejected",
  [88] = "There are unstable offsets that need to be cleared",
}

for key, api in pairs(schema.apis) do APIS[key] = APIS[key] or api.name end
for code, name in pairs(schema.errors) do names.error[code] = names.error[code] or name end

return names
