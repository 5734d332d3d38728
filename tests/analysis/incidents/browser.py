# SPDX-License-Identifier: MIT
"""Drives headless Chromium through the DevTools protocol, on a pipe."""

import fcntl
import json
import os
import subprocess


class Browser:
    """One tab. `events` has everything that the page has reported since open()."""

    def __init__(self, profile):
        (their_in, to), (source, their_out) = os.pipe(), os.pipe()

        def as_3_and_4():
            for target, moved in zip(
                (3, 4), [fcntl.fcntl(fd, fcntl.F_DUPFD, 10) for fd in (their_in, their_out)], strict=True
            ):
                os.dup2(moved, target)

        # Chromium's sandbox does not start as root, which builds in containers are. No name resolves.
        options = ["--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--remote-debugging-pipe"]
        options += ["--disable-background-networking", "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND"]
        command = ["chromium", *options, f"--user-data-dir={profile}", "about:blank"]
        self.process = subprocess.Popen(command, close_fds=False, preexec_fn=as_3_and_4, stderr=subprocess.DEVNULL)
        os.close(their_in)
        os.close(their_out)
        self.to, self.source, self.buffer = to, source, b""
        self.serial, self.session, self.events = 0, None, []
        target = self.call("Target.createTarget", url="about:blank")["targetId"]
        self.session = self.call("Target.attachToTarget", targetId=target, flatten=True)["sessionId"]
        for domain in ("Page", "Runtime", "Log", "Network"):
            self.call(f"{domain}.enable")

    def receive(self):
        while b"\0" not in self.buffer:
            data = os.read(self.source, 1 << 20)
            if not data:
                raise RuntimeError("Chromium has ended")
            self.buffer += data
        text, _, self.buffer = self.buffer.partition(b"\0")
        message = json.loads(text)
        if "method" in message:
            self.events.append(message)
        return message

    def call(self, method, **parameters):
        self.serial += 1
        session = {"sessionId": self.session} if self.session else {}
        os.write(
            self.to, json.dumps({"id": self.serial, "method": method, "params": parameters, **session}).encode() + b"\0"
        )
        while (message := self.receive()).get("id") != self.serial:
            pass
        if "error" in message:
            raise RuntimeError(f"{method}: {message['error']}")
        return message["result"]

    def open(self, path, width, scheme="light", scripts=True, fragment=""):
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=900, deviceScaleFactor=1, mobile=False)
        self.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])
        self.call("Emulation.setScriptExecutionDisabled", value=not scripts)
        # Going to a fragment of the page that is already there would not load it.
        for url in ["about:blank", path.as_uri() + fragment] if fragment else [path.as_uri()]:
            self.events = []
            self.call("Page.navigate", url=url)
            while not self.reported("Page.loadEventFired"):
                self.receive()

    def reported(self, *methods):
        return [event["params"] for event in self.events if event["method"] in methods]

    def evaluate(self, expression):
        result = self.call("Runtime.evaluate", expression=expression, returnByValue=True, awaitPromise=True)
        if "exceptionDetails" in result:
            raise RuntimeError(result["exceptionDetails"])
        return result["result"].get("value")

    def press(self, key):
        """`key` is "Tab", "Shift+Tab" or "Enter"."""
        name = key.removeprefix("Shift+")
        event = {"key": name, "windowsVirtualKeyCode": 9 if name == "Tab" else 13, "modifiers": 8 * (name != key)}
        self.call("Input.dispatchKeyEvent", type="keyDown", text="" if name == "Tab" else "\r", **event)
        self.call("Input.dispatchKeyEvent", type="keyUp", **event)

    def close(self):
        os.close(self.to)
        self.process.wait(timeout=60)
