-- SPDX-License-Identifier: MIT
-- DuckDB queries on the tables records, frames, findings and timeline of the Python package (docs/python.md).

-- Latency by API
select api, quantile_cont(latency_ns, 0.99) / 1e6 as p99_ms from frames where kind = 'response' group by all;

-- The slowest writes
select q.client_id, q.topics, r.latency_ns / 1e6 as ms from frames q join frames r using (conversation, correlation_id)
where q.kind = 'request' and r.kind = 'response' and q.api = 'Produce' order by ms desc limit 10;

-- Requests without a response
select time, client_id, api from (from frames where kind = 'request' and acks is distinct from 0) q
anti join (from frames where kind = 'response') r using (conversation, correlation_id);

-- Bytes by producer
select client_id, sum(greatest(value_size, 0)) from records where via = 'produce' group by all;

-- Skew between partitions
select topic, partition, count(*) from records where via = 'produce' group by all;

-- Frequent keys
select topic, key, count(*) as n from records where via = 'produce' group by all order by n desc limit 10;

-- Header names
select topic, header.name, count(*)
from (select topic, unnest(headers) as header from records where via = 'produce') group by all;

-- Delay to each reader
select f.client_id, max(f.time_ns - p.time_ns) / 1e6 as ms from records p join records f using (topic, partition, "offset")
where p.via = 'produce' and f.via = 'fetch' group by all;

-- Findings by rule
select severity, rule, sum(count) from findings group by all;

-- When each broker was slowest
select broker, arg_max(time, value) from timeline where name = 'maxLatency' and broker is not null group by all;
