# SPDX-License-Identifier: MIT
"""The kinds of events, from `kparse explain`."""

import json

from product import Product, table


def render(product: Product) -> str:
    parts = [
        "# Kinds of events\n",
        "These are the definitions behind the [lines of a report](../incidents.md). `kparse explain KIND` prints the"
        " same text. Each number is a least value, unless the text says otherwise.\n",
    ]
    for kind in json.loads(product.output_of("explain", "--format", "json"))["kinds"]:
        reasons = ((usual["reason"], usual["check"]) for usual in kind["usualReasons"])
        parts += [
            f"## {kind['id']}\n",
            f"{kind['definition']}\n",
            f"A failure: {kind['failure']}\n",
            table(("usual reason", "what tells it from the others"), reasons),
        ]
    return "\n".join(parts)
