# SPDX-License-Identifier: MIT
from reading.lines import Span, always, chains, joined, length

CODES = {19, 20}


def lines(capture):
    plain, transactional = [], []
    for x in capture.answered():
        for code in x.errors & CODES:
            if x.request.body.get("transactionalId"):
                transactional.append(Span((code, x.client), x.response.end, x.response.end))
            else:
                plain.append(Span(code, x.response.end, x.response.end))
    plain += (s._replace(key=s.key[0]) for chain in chains(transactional, 1) if length(chain) >= 1 for s in chain)
    return joined(plain, 10, always)
