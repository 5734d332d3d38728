# SPDX-License-Identifier: MIT
"""The columns of every CSV table and Arrow table.

CSV columns come from the command's output, and their JSON members from the sources in analysis/sheets. Arrow schemas
come from the C library, which must be in the folder lib beside the command's folder, as it is in a build.
The meanings of the columns come from comments in the sources: see meanings.py.
"""

import ctypes
import re
from collections.abc import Iterator

from meanings import all_meanings, by_section
from product import ROOT, Product, UnavailableError, table

SHEETS = ROOT / "libkparse/src/analysis/sheets"
CAPTURE = str(ROOT / "samples/captures/otel-traceparent.pcap")
COMMAND_OF_VIEW = {"report": "report", "groups": "groups", "transactions": "txns"}
OPTIONS_THAT_ADD_COLUMNS = {"records": ("--recognise", "--decode-values", "--unverified", "--unmatched")}
ARROW_TABLES = ("records", "frames", "findings", "timeline")
ARROW_TYPES = {"b": "bool", "l": "int64", "g": "float64", "u": "string", "z": "binary", "tsu:UTC": "timestamp[us, UTC]"}


class ArrowSchema(ctypes.Structure):
    pass


class ArrowArrayStream(ctypes.Structure):
    pass


ArrowSchema._fields_ = (
    ("format", ctypes.c_char_p),
    ("name", ctypes.c_char_p),
    ("metadata", ctypes.c_void_p),
    ("flags", ctypes.c_int64),
    ("n_children", ctypes.c_int64),
    ("children", ctypes.POINTER(ctypes.POINTER(ArrowSchema))),
    ("dictionary", ctypes.c_void_p),
    ("release", ctypes.CFUNCTYPE(None, ctypes.POINTER(ArrowSchema))),
    ("private_data", ctypes.c_void_p),
)
ArrowArrayStream._fields_ = (
    ("get_schema", ctypes.CFUNCTYPE(ctypes.c_int, ctypes.POINTER(ArrowArrayStream), ctypes.POINTER(ArrowSchema))),
    ("get_next", ctypes.c_void_p),
    ("get_last_error", ctypes.c_void_p),
    ("release", ctypes.CFUNCTYPE(None, ctypes.POINTER(ArrowArrayStream))),
    ("private_data", ctypes.c_void_p),
)


def code(text: str) -> str:
    return f"`{text}`" if text else ""


def csv_columns(product: Product, *arguments: str) -> list[str]:
    return product.output_of(*arguments, "--format", "csv", CAPTURE).splitlines()[0].split(",")


def paths_in(file: str, array: str) -> dict[str, str]:
    """The paths of the columns in a C++ array of SheetColumn. A column without one has its name as its path."""
    found = re.search(rf"SheetColumn {array}\[\] = (.*?);", (SHEETS / file).read_text(encoding="utf-8"), re.DOTALL)
    if not found:
        raise ValueError(f"{file} has no array {array}")
    columns = re.findall(r'\{"(\w+)"(?:,\s*"([\w.]+)")?', found[1])
    if len(columns) != found[1].count("{") - 1:
        raise ValueError(f"{file}: a row of {array} has an unknown form")
    return {name: path or name for name, path in columns}


def json_members(array: str) -> dict[str, str]:
    """The rows of two tables are assembled in rows.cpp, so their paths are not those of the JSON."""
    paths = paths_in("columns.h", array)
    if array == "timeline_columns":
        return {name: path.removeprefix("values.") for name, path in paths.items()}
    if array == "summary_columns":
        totals = {name: f"seen.{path}" for name, path in paths_in("rows.cpp", "totals").items()}
        return totals | {name: path.replace("judged.", "verdict.") for name, path in paths.items() if "judged." in path}
    return paths


def named_tables(product: Product) -> Iterator[str]:
    source = (SHEETS / "tables.cpp").read_text(encoding="utf-8")
    kinds = re.findall(r'\{View::(\w+),\s*"(\w+)",\s*(\w+),\s*\w+,\s*"([\w.]*)"', source)
    if not kinds or len(kinds) != source.count("{View::"):
        raise ValueError("the list of tables in tables.cpp has changed its form")
    for view, name, array, json_list in kinds:
        arguments = (COMMAND_OF_VIEW[view], "--table", name)
        members = json_members(array)
        yield f"### {' '.join(arguments)}\n"
        if json_list:
            yield f"From `{json_list}` in the JSON.\n"
        rows = (
            (code(column), code(members.get(column, "")) if members.get(column) != column else "")
            for column in csv_columns(product, *arguments)
        )
        yield table(("column", "JSON member"), rows)


def listings(product: Product) -> Iterator[str]:
    choices = re.search(r"^  --by (\S+)", product.output_of("top", "--help"), re.MULTILINE)
    if not choices:
        raise ValueError("the help of top does not list the values of --by")
    for line in (
        "frames",
        "records",
        "records --batches",
        "headers",
        "audit",
        *(f"top --by {by}" for by in choices[1].split("|")),
    ):
        columns = csv_columns(product, *line.split())
        yield f"### {line}\n"
        yield ", ".join(map(code, columns)) + "\n"
        for option in OPTIONS_THAT_ADD_COLUMNS.get(line, ()):
            extended = csv_columns(product, line, option)
            added = [column for column in extended if column not in columns]
            previous = extended[extended.index(added[0]) - 1]
            yield f"`{option}` adds, after `{previous}`: {', '.join(map(code, added))}\n"


def arrow_fields(schema: ArrowSchema) -> list[tuple[str, str]]:
    """The names and types of its children."""
    children = (schema.children[index].contents for index in range(schema.n_children))
    return [(child.name.decode(), arrow_type(child)) for child in children]


def arrow_type(schema: ArrowSchema) -> str:
    if schema.format == b"+l":
        return f"list<{arrow_fields(schema)[0][1]}>"
    if schema.format == b"+s":
        return f"struct<{', '.join(f'{name}: {kind}' for name, kind in arrow_fields(schema))}>"
    return ARROW_TYPES[schema.format.decode()]


def arrow_columns(library: ctypes.CDLL, name: str) -> list[tuple[str, str]]:
    stream, schema = ArrowArrayStream(), ArrowSchema()
    paths = (ctypes.c_char_p * 2)(CAPTURE.encode(), None)
    library.kparse_table.restype = ctypes.c_void_p
    result = library.kparse_table(name.encode(), paths, None, None, ctypes.byref(stream))
    library.kparse_result_free(ctypes.c_void_p(result))
    if not stream.release or stream.get_schema(stream, schema) != 0:
        raise ValueError(f"the C library gives no schema for the table {name}")
    columns = arrow_fields(schema)
    schema.release(schema)
    stream.release(stream)
    return columns


def c_library(product: Product) -> ctypes.CDLL:
    path = product.command.parents[1] / "lib/libkparse_c.so"
    try:
        return ctypes.CDLL(str(path))
    except OSError as error:
        raise UnavailableError(f"the C library cannot be loaded: {error}") from error


def with_meanings(parts: list[str]) -> Iterator[str]:
    """Adds the meanings under each heading."""
    titles = {part: part.strip("# \n") for part in parts if part.startswith("##")}
    meanings = by_section(all_meanings(), "Columns", titles.values())
    for part in parts:
        yield part
        if part in titles:
            yield from meanings[titles[part]]


def render(product: Product) -> str:
    library = c_library(product)
    parts = [
        "# Columns of the CSV and Arrow tables\n",
        "The columns are listed in their order. See [CSV](../output-formats.md#csv) and [Python](../python.md#tables)"
        " for the tables, and [JSON members](json-members.md) for the meaning of the members.\n",
        "## CSV tables chosen with --table\n",
        "A column without a JSON member has its member's name, or is computed as the text above its table says.\n",
        *named_tables(product),
        "## Other CSV output\n",
        *listings(product),
        "## Arrow tables\n",
    ]
    for name in ARROW_TABLES:
        rows = ((code(column), code(kind)) for column, kind in arrow_columns(library, name))
        parts += [f"### kparse.{name}\n", table(("column", "type"), rows)]
    return "\n".join(with_meanings(parts))
