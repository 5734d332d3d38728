-- SPDX-License-Identifier: GPL-2.0-or-later
-- Gives each network address a number. Its text cannot serve as a key: tostring() returns the resolved name, which may
-- change at any packet, and which several addresses may share. Addresses can only be compared, so they are in a treap.
local hosts = {}

-- `latest` has the nodes of the last packet between each pair of ports.
local root, count, latest

function hosts.reset()
  root, count, latest = nil, 0, {}
end

-- Returns the new root of this subtree, and the node of the address.
local function insert(node, address)
  if not node then
    count = count + 1
    node = { address = address, number = count, priority = math.random() }
    return node, node
  end
  if address == node.address then return node, node end
  local is_less = address < node.address
  local child, found = insert(node[is_less], address)
  node[is_less] = child
  if child.priority <= node.priority then return node, found end
  node[is_less], child[not is_less] = child[not is_less], node
  return child, found
end

local function node_of(address, likely)
  if likely and likely.address == address then return likely end
  root, likely = insert(root, address)
  return likely
end

-- Returns the numbers of a packet's source and destination.
function hosts.of(packet)
  local nodes = latest[packet.pair] or {}
  latest[packet.pair] = nodes
  nodes[1], nodes[2] = node_of(packet.pinfo.src, nodes[1]), node_of(packet.pinfo.dst, nodes[2])
  return nodes[1].number, nodes[2].number
end

return hosts
