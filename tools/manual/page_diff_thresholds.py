# SPDX-License-Identifier: MIT
"""The thresholds of `kparse diff`. A name in braces is a constant of libkparse/src/analysis/diff."""

import re

from product import ROOT, Product, table

DIFFERENCES = {
    "`incident`": "it is on one side only, or {least_factor:g} times as frequent",
    "`api`, `version`, `client`, `header`, `codec`, `field`, `connect`": "it is on one side only",
    "`rate`": "requests, bytes or records per second differ by a factor of {usual_rate_factor:g}; "
    "a topic's records by {least_topic_factor:g}; a client's requests by {least_client_factor:g}",
    "`size`": "the mean request size differs by a factor of {least_size_factor:g} and by {least_size_bytes:g} bytes, "
    "over at least {least_samples:g} requests",
    "`latency`": "p50 or p99 differs by a factor of {least_latency_factor:g} ({medium_latency_factor:g} for fetches "
    "and joins) and by {least_latency_ms:g} ms, over at least {least_samples:g} responses",
    "`error`": "an error code is on one side only, or {least_error_factor:g} times as frequent",
    "`lag`": "the wait of a reader's records differs by a factor of {least_lag_factor:g} and by "
    "{least_behind_ms:,.0f} ms; or, over at least {least_commits:g} commits, a group's median lag is "
    "{least_lag_factor:g} times the other side's peak and {least_lag_records:g} records above it",
    "`headerShare`, `codecShare`, `versionShare`, `fieldShare`": "the share in a topic or API changes by "
    "{least_share_change:.0%} of the whole and a factor of {least_share_factor:g}, "
    "or by a factor of {nearly_one_side:g}",
    "`loss`": "lost, undecoded or encrypted traffic, or requests without a response, are on one side only, or have "
    "{least_loss_factor:g} times the share ({least_error_factor:g} times for bad checksums)",
}
PAGE = """# Thresholds of diff

[`kparse diff`](../commands/diff.md) reports a change that passes its threshold, unless chance can explain it.
As a rule, a count must differ by {least_deviations:g} standard deviations, where a burst counts once.

{differences}
## Significance

- A rate is `medium` from a factor of {medium_rate_factor:g}, and `high` from {high_rate_factor:g}.
- A latency is `medium` from a factor of {medium_latency_factor:g}. Except for fetches and joins, it is `high` from \
{high_latency_factor:g} and {high_latency_ms:g} ms.
- An incident is `high`, and so is the wait of a reader's records.

## What a comparison needs

- Rates need {least_rate_seconds:g} s of traffic, with at most {most_loss_for_coarse_rates:.0%} of it missing. \
Below {short_seconds:g} s, or with over {most_loss_for_rates:.0%} missing, \
only a factor of {coarse_rate_factor:g} counts.
- Records, lag, headers and codecs are not compared if over {most_loss_for_records:.0%} is missing.
"""


def constants() -> dict[str, float]:
    code = "".join(file.read_text("utf-8") for file in sorted((ROOT / "libkparse/src/analysis/diff").iterdir()))
    declarations = ",".join(re.findall(r"constexpr double ([^;]+);", code)) + ","
    return {name: float(value) for name, value in re.findall(r"(\w+) = ([\d.]+),", declarations)}


def render(_product: Product) -> str:
    page = PAGE.replace("{differences}", table(("`what`", "is reported if"), DIFFERENCES.items()))
    return page.format_map(constants())
