# SPDX-License-Identifier: MIT
"""A page of `kparse report --format html`, parsed, and what must hold for every such page."""

import base64
import hashlib
import subprocess
from collections import defaultdict
from html.parser import HTMLParser

EMPTY = {"meta", "link"}


class Page(HTMLParser):
    def __init__(self, run, *arguments, check=True):
        super().__init__()
        command = [run.kparse, "report", "--format", "html", *map(str, arguments)]
        done = subprocess.run(command, capture_output=True, text=True, check=check)
        self.source, self.status = done.stdout, done.returncode
        self.open, self.elements, self.texts, self.balanced = [], [], defaultdict(list), True
        self.feed(self.source)
        self.text = " ".join(t for tag, texts in self.texts.items() if tag not in ("script", "style") for t in texts)

    def handle_starttag(self, tag, attributes):
        self.elements.append((tag, dict(attributes)))
        if tag not in EMPTY:
            self.open.append(tag)

    def handle_endtag(self, tag):
        self.balanced &= bool(self.open) and self.open.pop() == tag

    def handle_data(self, data):
        self.texts[self.open[-1] if self.open else ""].append(data)

    def all(self, tag):
        return [attributes for name, attributes in self.elements if name == tag]


def check_safe(run, name, page):
    run.expect(f"{name}: its tags are balanced", page.balanced and not page.open)
    run.expect(f"{name}: under 1 MB", len(page.source.encode()) < 1_000_000, len(page.source))
    attributes = [item for _, attributes in page.elements for item in attributes.items()]
    run.equal(f"{name}: handlers and sources", [k for k, _ in attributes if k.startswith(("on", "src", "style"))], [])
    run.equal(f"{name}: links", [v for k, v in attributes if k == "href" and not v.startswith(("#", "data:"))], [])
    ids = {v for k, v in attributes if k == "id"}
    run.equal(f"{name}: dead links", [v for k, v in attributes if k == "href" and v[0] == "#" and v[1:] not in ids], [])
    (policy,) = (m["content"] for m in page.all("meta") if m.get("http-equiv") == "Content-Security-Policy")
    run.expect(
        f"{name}: the policy denies by default", policy.startswith("default-src 'none';") and "unsafe" not in policy
    )
    for tag in ("style", "script"):
        (content,) = page.texts[tag]
        digest = base64.b64encode(hashlib.sha256(content.encode()).digest()).decode()
        run.expect(f"{name}: the policy allows its {tag}", f"{tag}-src 'sha256-{digest}';" in policy, policy)
