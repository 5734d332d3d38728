# SPDX-License-Identifier: MIT
"""The figures of kparse top, in its logs."""

import unittest

from kit.craft_steps import batch_bytes, commit, connection, fetch, heartbeat, produce, shop
from kit.kparse_case import SAMPLES, KparseCase

NAMES = {"topic": "topic", "client": "clientId", "broker": "server", "group": "group"}


class Figures(KparseCase):
    def intervals(self, capture, *options, **how):
        """For each interval, its rows by name. The totals are named "", and other traffic has its kind appended."""
        if not hasattr(capture, "exists"):
            capture = self.craft("in.pcapng", capture if isinstance(capture, dict) else {"connections": capture})
        found = []
        for row in self.lines("top", "--format", "ndjson", *options, capture, **how):
            if "connections" in row:
                found.append({})
            name = "" if row["by"] == "total" else row[NAMES[row["by"]]]
            found[-1][name if row["traffic"] == "application" else f"{name}/{row['traffic']}"] = row
        return found

    def has(self, row, **expected):
        self.assertEqual({name: row[name] for name in expected}, expected)

    def test_topics_and_totals(self):
        first, second, last = self.intervals(shop())
        self.has(first[""], time="2026-01-01T00:00:01.000000000Z", windowMs=1000, connections=3, notSeen=[])
        self.has(first[""], requests=6, errors=1, producedRecords=6, fetchedRecords=5, commits=1)
        self.has(first["orders"], requests=3, producedBytes=batch_bytes(3) + batch_bytes(2), errors=0)
        self.has(first["orders"], fetchedBytes=batch_bytes(5), fetchedRecordsPerSecond=5)
        self.has(first["audit"], errors=1, lastError="NOT_LEADER_OR_FOLLOWER")
        self.assertEqual(list(second), ["", "orders"])
        self.has(last["audit"], producedRecords=5, lastError=None)
        self.assertRegex(last[""]["time"], r"00:00:02\.502")

    def test_a_topic_that_is_named_late_has_one_row(self):
        capture = SAMPLES / "../incidents/broker-stall.pcap.zst"
        (rows,) = self.intervals(capture, "--interval", "1h")
        (report,) = self.lines("report", "--format", "json", capture)
        produced = {topic["topic"]: topic["produced"]["records"] for topic in report["topics"]}
        for name in ("clicks", "orders", "payments"):
            self.assertEqual(rows[name]["producedRecords"], produced[name])
        self.assertNotIn(None, rows)

    def test_replication_has_its_own_rows(self):
        first = self.intervals(shop())[0]
        self.has(first["/replication"], requests=1, fetchedRecords=7)
        self.has(first["orders/replication"], fetchedBytes=batch_bytes(7))
        self.assertIn("broker-2-fetcher-0/replication", self.intervals(shop(), "--by", "client")[0])

    def test_a_topic_filter_does_not_turn_a_follower_into_a_consumer(self):
        step = fetch(0.1, "orders", 7, replica=2)
        step["body"].update(topics=[], sessionId=5, sessionEpoch=9)
        (only,) = self.intervals([connection("follower", [step])], "--topic", "orders")
        self.has(only[""], fetchedRecords=0)
        self.has(only["orders/replication"], fetchedRecords=7)

    def test_long_polls_are_not_slow(self):
        first, second, _ = self.intervals(shop(), "--by", "client")
        self.assertAlmostEqual(first["shop"]["p50Ms"], 2, delta=0.1)
        self.assertAlmostEqual(first["shop"]["p99Ms"], 8, delta=0.1)
        self.assertLess(first["biller"]["p99Ms"], 2)
        self.has(second["biller"], requests=1, p99Ms=None)
        (late,) = self.intervals([connection("c", [fetch(0.01, "t", 1, took="900ms")])])
        self.assertAlmostEqual(late["t"]["p99Ms"], 900, delta=1)

    def test_window_slides(self):
        rows = [interval["orders"] for interval in self.intervals(shop(), "--window", "2s")]
        self.assertEqual([row["producedRecords"] for row in rows], [5, 9, 4])
        self.assertEqual([row["producedRecordsPerSecond"] for row in rows[:2]], [5, 4.5])
        self.assertAlmostEqual(rows[2]["windowMs"], 1502, delta=1)

    def test_the_last_window_is_as_long_as_its_traffic(self):
        last = self.intervals(shop())[-1]["audit"]
        self.assertAlmostEqual(last["windowMs"], 502, delta=1)
        self.assertAlmostEqual(last["producedRecordsPerSecond"], 5 / 0.502, delta=0.1)

    def test_records_in_every_format_but_no_markers(self):
        steps = [produce(0.1, "new", 9, codec="lz4"), produce(0.2, "old", 4, magic=1, codec="gzip")]
        steps.append(fetch(0.3, "marks", 1, control=True, transactional=True, records=[{"control": "COMMIT"}]))
        (only,) = self.intervals([connection("c", steps)])
        self.has(only["new"], producedRecords=9)
        self.has(only["old"], producedRecords=4)
        self.has(only["marks"], fetchedRecords=0)

    def test_groups(self):
        steps = [heartbeat(0.1, "g", "a"), heartbeat(0.2, "g", "b"), commit(0.3, "g", "t", 60)]
        steps += [fetch(1.1, "t", 1, end=100), heartbeat(1.2, "g", "b", error=25), commit(2.1, "g", "t", 95)]
        steps += [fetch(at, "t", 0, end=100) for at in range(3, 50)]
        rows = [interval["g"] for interval in self.intervals([connection("c", steps)], "--by", "group")]
        self.has(rows[0], requests=3, members=2, commits=1, lag=None)
        self.has(rows[1], members=1, lag=40, errors=1, lastError="UNKNOWN_MEMBER_ID")
        self.has(rows[2], members=1, lag=5)
        self.has(rows[-1], members=0, lag=5)

    def test_lag_is_partial_unless_it_has_every_partition(self):
        for partitions, partial in (0, True), (1, False), (2, True):
            listed = [{"partitionIndex": n, "leaderId": 1} for n in range(partitions)]
            answer = {"topics": [{"name": "t", "partitions": listed}]}
            steps = [{"request": "Metadata", "version": 9, "body": {}, "answer": answer}]
            steps += [fetch(0.2, "t", 60, end=100), commit(0.3, "g", "t", 60)]
            capture = self.craft("in.pcapng", {"connections": [connection("c", steps)]})
            (only,) = self.intervals(capture, "--by", "group")
            self.has(only["g"], lag=40, partial=partial)
            self.assertEqual("≥ 40" in self.run_kparse("top", "--by", "group", capture), partial)

    def test_brokers_have_their_ids(self):
        answer = {"brokers": [{"nodeId": 7, "host": "10.0.0.9", "port": 9092}]}
        step = {"request": "Metadata", "version": 9, "body": {}, "answer": answer}
        (only,) = self.intervals([connection("c", [step])], "--by", "broker")
        self.has(only["10.0.0.9:9092"], broker=7, requests=1)

    def test_filters(self):
        self.assertEqual(list(self.intervals(shop(), "--topic", "audit")[0]), ["", "audit"])
        self.has(self.intervals(shop(), "--client", "shop")[0][""], requests=3, fetchedRecords=0, connections=1)
        self.has(self.intervals(shop(), "--port", "9093")[0][""], requests=0)
        self.has(self.intervals(shop(), "--filter", "port 9093")[0][""], requests=0)
        (only,) = self.intervals(shop(), "--from", "+1s", "--to", "+1.9s")
        self.has(only[""], producedRecords=4)
        self.intervals(shop(), "--topic", "nothing")
        self.assertIn("nothing", self.said)

    def test_order(self):
        def order(*options):
            return list(self.intervals(shop(), *options)[0])[2:]

        self.assertEqual(order(), ["orders", "audit", "orders/replication"])
        self.assertEqual(order("--sort", "errors"), ["audit", "orders", "orders/replication"])
        self.assertEqual(order("--sort", "name", "--reverse"), ["orders", "audit", "orders/replication"])

    def test_a_gap_of_years_is_skipped(self):
        capture = self.craft("gap.pcapng", connection("c", [produce(0.1, "t"), produce(100_000_000.1, "t", 2)]))
        self.assertEqual([interval[""]["producedRecords"] for interval in self.intervals(capture)], [1, 0, 0, 0, 2])
        self.assertIn("No packets for another 1157 d", self.run_kparse("top", capture))

    def test_messages_behind_a_lost_segment_count_in_their_own_interval(self):
        steady = connection("steady", [produce(at + 0.5, "t") for at in range(6)])
        lossy = connection("lossy", [produce(0.1, "u"), {"gap": 100}, produce(0.2, "u")])
        found = self.intervals([steady, lossy])
        self.assertEqual([interval["t"]["requests"] for interval in found], [1] * 6)

    def test_a_response_that_may_be_dropped_is_no_latency(self):
        working = connection("working", [produce(at + 0.5, "t") for at in range(30)])
        lossy = connection("lossy", [produce(1, "t"), {"gap": 100, "from": "server", "at": "12s"}, produce(13, "t")])
        request = {"request": "ApiVersions", "version": 0, "at": "10s", "pipelined": True}
        waiting = connection("waiting", [produce(1, "t"), request])
        (complete,) = self.intervals([working, waiting], "--by", "client", "--interval", "1h")
        self.assertAlmostEqual(complete["waiting"]["p99Ms"], 19_500, delta=500)
        (incomplete,) = self.intervals([working, lossy, waiting], "--by", "client", "--interval", "1h")
        self.assertAlmostEqual(incomplete["waiting"]["p99Ms"], 2, delta=0.1)

    def test_a_clock_that_is_set_back(self):
        later = self.craft("a.pcapng", connection("c", [produce(0.1, "t")], start="2026-01-02T00:00:00Z"))
        earlier = self.craft(
            "b.pcapng", connection("d", [produce(0.1, "u"), produce(1.1, "u")], client="10.0.0.2:5000")
        )
        found = self.intervals(self.file("both.pcapng", later.read_bytes() + earlier.read_bytes()))
        self.assertEqual([list(interval)[1:] for interval in found], [["t"], ["u"], ["u"]])

    def test_overflow_and_expiry(self):
        crowd = produce(0.1, "t")
        one = crowd["body"]["topicData"][0]
        crowd["body"]["topicData"] = [{**one, "name": f"t{n:04}"} for n in range(2010)]
        crowd["answer"] = {}
        found = self.intervals([connection("c", [crowd, produce(30, "early"), produce(100, "late")])])
        self.assertEqual(len(found[0]), 1 + 2000 + 1)
        self.has(found[0][None], other=True, producedRecords=10)
        self.assertFalse(any("early" in interval for interval in found))
        self.assertIn("late", found[-1])

    def test_idle_servers_make_room(self):
        crowd = [connection("c", [produce(0.1, "t")], server=f"10.0.0.9:{10_000 + n}", close="fin") for n in range(100)]
        steps = [produce(0.5, "t"), produce(3700, "t"), *(produce(3710 + at, "t", error=19) for at in range(5))]
        found = self.intervals([*crowd, connection("last", steps)], "--memory-budget", "1M")
        self.assertEqual({entry["what"] for entry in found[0][""]["notSeen"]}, {"tableFull"})
        self.assertEqual([entry["what"] for entry in found[-1][""]["notSeen"]], ["renewed"])
        self.has(found[-1][""], requests=1, connections=1)
        self.has(found[-1][""]["incidents"][0], cause="not-enough-replicas")

    def test_ever_new_clients_topics_and_groups_find_room(self):
        def visitor(n):
            at, topic, group = 60 * n, f"t{n}", f"g{n}"
            steps = [produce(at + 1, topic), heartbeat(at + 2, group, "m"), fetch(at + 3, topic, 1, end=100)]
            return connection(f"c{n}", [*steps, commit(at + 4, group, topic, 60)], begin=f"{at}s", close="fin")

        steady = [fetch(1, "orders", 1, end=100), *(commit(2 + 60 * n, "steady", "orders", 7) for n in range(300))]
        script = [connection("steady", steady), *map(visitor, range(300))]
        found = self.intervals(script, "--by", "group", "--interval", "60s", "--memory-budget", "1M")
        self.assertEqual({entry["what"] for interval in found for entry in interval[""]["notSeen"]}, {"renewed"})
        for n, interval in enumerate(found):
            self.has(interval[f"g{n}"], lag=40)
            self.has(interval["steady"], lag=93)

    def test_a_pipe_gives_the_same_as_a_file(self):
        capture = self.craft("shop.pcapng", shop())
        self.assertEqual(self.run_kparse("top", "-", stdin=capture.read_bytes()), self.run_kparse("top", capture))

    def test_text_stays_text_and_lines_up(self):
        steps = [produce(0.1, "注文注文"), produce(0.2, "a\x1b[2J\n")]
        text = self.run_kparse("top", self.craft("odd.pcapng", connection("c", steps)))
        self.assertNotIn("\x1b", text)
        escaped, wide = text.splitlines()[-2:]
        self.assertTrue(escaped.startswith(r"a\x1b[2J"))
        self.assertEqual(len(wide) + 4, len(escaped))

    def test_an_incident_comes_and_goes(self):
        steps = [produce(at / 2, "t", error=19 if 10 <= at < 20 else 0) for at in range(1, 60)]
        found = [interval[""]["incidents"] for interval in self.intervals([connection("c", steps)])]
        self.assertEqual(found[:5], [[]] * 5)
        self.has(found[8][0], cause="not-enough-replicas")
        self.assertEqual([found[n][0]["end"][17:21] for n in (8, 14)], ["08.5", "09.5"])  # The last error so far.
        self.assertEqual(found[22:], [[]] * 8)

    def test_tls(self):
        closed = self.intervals(SAMPLES / "../tls/tls13.pcap", "--interval", "1h")[-1][""]
        self.assertEqual([entry["what"] for entry in closed["notSeen"]], ["tls"])
        opened = self.intervals(SAMPLES / "../tls/tls12-embedded-secrets.pcapng", "--interval", "1h")[-1][""]
        self.assertGreater(opened["requests"], 0)

    def test_mistakes(self):
        capture = self.craft("shop.pcapng", shop())
        for wrong in ("--sort lag", "--window 1500ms", "--window 2m", "--interval 0", "--speed nan", "--filter (("):
            self.assertEqual(self.run_kparse("top", *wrong.split(), capture, status=2), "")
        self.assertEqual(self.run_kparse("top", self.file("junk.pcap", "junk"), status=3), "")


if __name__ == "__main__":
    unittest.main()
