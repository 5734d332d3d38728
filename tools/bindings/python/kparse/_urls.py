# SPDX-License-Identifier: MIT
"""Keeps the passwords and signatures of URLs out of names, messages and exceptions."""

import os
import re
from collections.abc import Iterator
from contextlib import contextmanager
lazy import logging
lazy import traceback
lazy from urllib.parse import unquote

from . import _native
from ._results import Error

# Separates the URLs of a chain, such as zip://*.pcap::https://host/day.zip, but not the groups of an IPv6 address.
_CHAIN = re.compile(r"::(?=(?:\w+::)*[\w+.-]+://)")
# The second form is a password with a "/", "?" or "#" that should have been percent-encoded.
_USER = re.compile(r"[^/?#]*@|[^/?#:\[]*:(?!\d+(?:[/?#]|$)).*@")
_URL_IN_TEXT = re.compile(r"""\w+://\S*[^\s'">),:]""")
# Shorter values in a query are settings such as "sp=r". Replacing them would garble a message.
_SHORTEST_TOKEN = 8


def _split(url: str) -> tuple[str, list[str]]:
    """Returns an unchained URL without its credentials, and the texts that would reveal them."""
    scheme, separator, rest = url.partition("://")
    is_http = scheme.lower().endswith(("http", "https"))
    secrets = []
    # Over HTTP, a user name alone is often a token. Elsewhere it may be an address, as in abfs://container@account.
    if (user := _USER.match(rest)) and (is_http or ":" in user[0]):
        name, _, password = user[0][:-1].partition(":")
        secrets += [password or name, *re.split(r"[/?#]|::", password)]
        rest = rest[user.end() :]
    # Except over HTTP, a question mark may also be a wildcard.
    if query := re.search(r"[?#]" if is_http else r"\?(?=[^/]*=)", rest):
        values = (pair.partition("=")[2] for pair in rest[query.end() :].split("&"))
        secrets += [rest[query.end() :], *(value for value in values if len(value) >= _SHORTEST_TOKEN)]
        rest = rest[: query.start()]
    return scheme + separator + rest, [secret for secret in secrets if secret]


def public_name(url: str) -> str:
    """The URL without its credentials and its query. A local path is returned unchanged."""
    return "::".join(_split(link)[0] for link in _CHAIN.split(url))


def shown_argument(argument: str) -> str:
    """As the command repeats it. Unlike public_name(), it assumes the worst of a URL that is not going to be opened."""
    return os.fsdecode(_native.shown_argument(os.fsencode(argument)))


def redacted(text: str, *urls: str) -> str:
    """Removes the credentials of every URL in the text, and those of `urls` even where they stand alone."""
    links = [link for url in urls for link in _CHAIN.split(url)]
    for link in sorted(links, key=len, reverse=True):
        text = text.replace(link, public_name(link))
    text = _URL_IN_TEXT.sub(lambda found: public_name(found[0]), text)
    secrets = {form for link in links for secret in _split(link)[1] for form in (secret, unquote(secret))}
    for secret in sorted(secrets, key=len, reverse=True):
        text = re.sub(rf"(?<!\w){re.escape(secret)}(?!\w)", "(redacted)", text)
    return text


@contextmanager
def redacting_errors(url: str) -> Iterator[None]:
    """If the URL has credentials, replaces another library's exception with a built-in one that has only a message.

    The original may hold them in its attributes and its causes too, which Dask would log and send to the caller.
    """
    try:
        yield
    except Exception as error:
        if isinstance(error, Error) or public_name(url) == url:
            raise
        kept = (FileNotFoundError, PermissionError, TimeoutError, ImportError, MemoryError, TypeError, ValueError)
        kind = next((kind for kind in kept if isinstance(error, kind)), OSError)
        replacement = kind(redacted(str(error), url) or type(error).__name__)
        try:
            raise replacement from None
        finally:
            replacement.__context__ = None


def redact_log_record(record: logging.LogRecord) -> bool:
    """A logging filter that keeps every record, but not the credentials of its URLs."""
    text = record.getMessage()
    if record.exc_info:
        text += "\n" + "".join(traceback.format_exception(*record.exc_info))
    record.msg, record.args, record.exc_info = redacted(text), (), None
    return True
