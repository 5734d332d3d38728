# SPDX-License-Identifier: MIT
from itertools import pairwise

from reading.lines import Span, always, bounds, chains, grouped, joined, length
from reading.logs import consumers, lookups


def returns(capture):
    looked_up = grouped(lookups(capture), lambda item: (item[0].client, item[1]))
    for key, own in consumers(capture).items():
        for before, read in pairwise(r for r in own if r.reached is not None):
            if read.offset is not None and read.offset < before.reached:
                time = read.exchange.request.end
                if not any(
                    before.time <= x.response.end <= time and to == read.offset for x, _, _, to in looked_up[key]
                ):
                    yield Span((*key, read.offset), time, time)


def lines(capture):
    loops = (chain for chain in chains(returns(capture), capture.end) if len(chain) >= 3 and length(chain) >= 5)
    return joined((Span(chain[0].key[0], *bounds(chain)) for chain in loops), 15, always)
