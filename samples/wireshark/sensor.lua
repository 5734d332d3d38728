-- SPDX-License-Identifier: MIT
-- A dissector for your own record values and headers, which the kparse plugin calls.
--   tshark -X lua_script:sensor.lua -r capture.pcap -Y 'sensor.celsius > 25'
-- A reading is a sensor id and a temperature in hundredths of a degree, two bytes each.
local sensor = Proto("sensor", "Sensor Reading")
local id = ProtoField.uint16("sensor.id", "Sensor ID")
local celsius = ProtoField.double("sensor.celsius", "Degrees Celsius")
local battery = ProtoField.uint8("sensor.battery", "Battery (%)")
sensor.fields = { id, celsius, battery }

local function add_reading(bytes, tree)
    local reading = tree:add(sensor, bytes)
    reading:add(id, bytes(0, 2))
    reading:add(celsius, bytes(2, 2), bytes(2, 2):int() / 100)
end

-- pinfo.match_string is the topic, content type or header name that led here.
-- Such a dissector cannot change the columns, and may not be called on Wireshark's first pass.
function sensor.dissector(tvb, pinfo, tree)
    if pinfo.match_string == "sensor-battery" then
        tree:add(battery, tvb(0, 1))
    else
        add_reading(tvb(), tree)
    end
end

DissectorTable.get("kparse.topic"):add("sensors", sensor)
DissectorTable.get("kparse.content_type"):add("application/x-sensor", sensor)
DissectorTable.get("kparse.header"):add("sensor-battery", sensor)

-- Heuristics are offered the values that nothing else claims.
sensor:register_heuristic("kparse", function(tvb, _, tree)
    if tvb:len() ~= 8 or tvb(0, 4):string() ~= "SNSR" then
        return false
    end
    add_reading(tvb(4), tree)
    return true
end)
