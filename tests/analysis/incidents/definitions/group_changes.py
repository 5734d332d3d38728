# SPDX-License-Identifier: MIT
from collections import Counter

from reading.groups import departures, rebalances
from reading.lines import Line, bounds, chains


def lines(capture):
    for chain in chains([*departures(capture), *rebalances(capture)], 30):
        departed = Counter(s.value for s in chain if s.value)
        if departed.total() >= 2 or len(chain) - departed.total() >= 3:
            yield Line(*bounds(chain), max(departed.values(), default=0) >= 3)
