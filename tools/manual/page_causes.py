# SPDX-License-Identifier: MIT
"""The causes of incidents, the detectors' thresholds and what can explain what, from the detectors' sources."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from pathlib import Path

from product import ROOT, Product, table

SOURCES = ROOT / "libkparse/src"
INCIDENTS = SOURCES / "analysis/incidents"
MEANINGS = INCIDENTS / "detectors.def"
EXPLANATIONS = (INCIDENTS / "causes.cpp", INCIDENTS / "judge.cpp")
# The thresholds outside the detectors' folders, by the title of their section. lint shares those of the model.
SECTIONS = {
    "Shared thresholds": (
        INCIDENTS / "thresholds.h",
        *sorted({*INCIDENTS.glob("*.h"), *INCIDENTS.glob("*.cpp")} - {INCIDENTS / "thresholds.h", *EXPLANATIONS}),
        SOURCES / "model/network/referrals.cpp",
    ),
    "Stalled connections and MTU black holes": (
        SOURCES / "model/network/flow.h",
        SOURCES / "model/network/black_holes.h",
    ),
    "When one incident explains another": EXPLANATIONS,
}

# A statement that gives an incident its cause.
NAMES_CAUSE = re.compile(r"(?:= candidate\(|= about_clients\(|= begin\(facts,|\bcause = )[^;]*;")
# Any constexpr variable. A function has a parenthesis before its first brace or equals sign.
CONSTANT = re.compile(
    r"(?P<before>(?:^ */// .*\n)*)^.*?\bconstexpr (?P<type>[^;(={]+?)[ *&]+(?P<values>\w+(?:\[\w*\])?\s*[={][^;]*);"
    r"(?: +//(?:/<)? (?P<after>.*))?",
    re.MULTILINE,
)
NUMBER_TYPE = re.compile(r"std::u?int\d+_t|std::size_t|int|double")
# Texts, sets of causes, and how episodes are recorded. A scale's numbers are listed under their own names.
EXCLUDED_TYPE = re.compile(
    r"const char|std::string_view|std::array<std::string_view,.*|std::pair<Fault, std::string_view>|ReasonRow"
    r"|Explanation|Faults|Link|Echo|const Detector|bool|SignalType<.*|LagSignals|Gauge::Scale"
)
EXCLUDED_NAMES = {
    "bounds of memory or time": """enough max_affected max_attempt_hosts max_cached max_comment_length max_destinations
        max_episodes max_examined max_guesses max_identities max_judged max_reason_length max_recent max_silences
        max_suspects max_unknown max_user_length max_writes most_pending most_sampled most_with_findings""",
    "the layout of the output": """binary_error least_name_width line_width most_named most_troubled most_unjudged
        shown_at_all shown_clients shown_in_full shown_operations shown_symptoms""",
    "guards against overflow": "largest_lag largest_sum",
    "units": "microsecond millisecond scale second",
    "codes": "accept client evicted group inactive reject release renew voluntary",
}


@dataclass(frozen=True)
class Quantity:
    """A time is in seconds."""

    number: float
    is_time: bool = False

    def __str__(self) -> str:
        if not self.is_time:
            return f"{self.number:,g}"
        return f"{self.number * 1000:g} ms" if self.number < 1 else f"{self.number:,g} s"


@dataclass
class Threshold:
    """Several constants are one threshold if they share a sentence."""

    values: list[str] = field(default_factory=list)
    reason: str = ""


def evaluate(expression: str, known: dict[str, Quantity]) -> Quantity:
    """The value of a C++ expression of numbers, known names, *, / and -."""
    for sign in (" - ", " * ", " / "):
        left, found, right = expression.rpartition(sign)
        if found:
            a, b = evaluate(left, known), evaluate(right, known)
            if sign == " - ":
                return Quantity(a.number - b.number, a.is_time)
            return Quantity(a.number * b.number if sign == " * " else a.number / b.number, a.is_time or b.is_time)
    if expression.startswith("model::"):
        name = expression.rpartition("::")[2]
        headers = "".join(path.read_text("utf-8") for path in sorted(SOURCES.glob("model/*/*.h")))
        (definition,) = re.findall(rf"\b{name} = ([^;,]+)", headers)
        return with_unit(name, evaluate(definition, known))
    return known[expression] if expression in known else Quantity(float(expression.replace("'", "")))


def with_unit(name: str, value: Quantity) -> Quantity:
    if value.is_time or not name.endswith(("_s", "_ns")):
        return value
    return Quantity(value.number / (1e9 if name.endswith("_ns") else 1), is_time=True)


def thresholds_in(source: str, known: dict[str, Quantity]) -> Iterator[Threshold]:
    """The constants that are not excluded, each of which needs a reason. Adds them to `known`."""
    excluded = {name for names in EXCLUDED_NAMES.values() for name in names.split()}
    threshold = Threshold()
    for constant in CONSTANT.finditer(source):
        names = set(re.findall(r"(?:^|,)\s*(\w+)", constant["values"]))
        if EXCLUDED_TYPE.fullmatch(constant["type"]) or names <= excluded:
            continue
        reason = constant["after"] or constant["before"].replace("///", "")
        if not (reason and NUMBER_TYPE.fullmatch(constant["type"])):
            raise ValueError(f"make `{constant['values']}` a number with a /// comment, or exclude it in {__file__}")
        for assignment in constant["values"].split(","):
            name, expression = (" ".join(part.split()) for part in assignment.split("="))
            known[name] = with_unit(name, evaluate(expression, known))
            threshold.values.append(f"`{name}` = {known[name]}")
        threshold.reason = " ".join([*threshold.reason.split(), *reason.split()])
        if threshold.reason.endswith("."):
            yield threshold
            threshold = Threshold()
    if threshold.values:
        raise ValueError(f"the reason for {threshold.values} does not end")


@dataclass
class Detector:
    """A source file, together with the header of the same name."""

    name: str
    description: str
    causes: set[str]
    thresholds: list[Threshold]

    def link(self) -> str:
        return f"[{self.name}](#{self.name.replace('/', '')})"


def read_detectors(known: dict[str, Quantity]) -> Iterator[Detector]:
    for stem in sorted({path.with_suffix("") for path in INCIDENTS.glob("*/*")}, key=Path.as_posix):
        files = [
            path.read_text("utf-8") for path in (stem.with_suffix(".h"), stem.with_suffix(".cpp")) if path.exists()
        ]
        source = "".join(files)
        heads = [head for text in files for head in re.findall(r"\A// SPDX.*\n((?:// .*\n)+)", text)]
        statements = "".join(NAMES_CAUSE.findall(source))
        detector = Detector(
            name=stem.relative_to(INCIDENTS).as_posix(),
            description=" ".join(heads[-1].replace("//", "").split()) if heads else "",
            causes=set(re.findall(r'"([a-z-]+)"', statements)),
            # The constants of a header are visible to the files that follow, and those of a source file are not.
            thresholds=list(thresholds_in(source, known if len(files) > 1 else dict(known))),
        )
        if detector.causes or detector.thresholds:
            yield detector


def threshold_table(thresholds: Iterable[Threshold]) -> str:
    return table(("threshold", "reason"), (("; ".join(t.values), t.reason) for t in thresholds))


def detector_section(detector: Detector) -> str:
    parts = [f"### {detector.name}\n"]
    if detector.description:
        parts.append(f"{detector.description}\n")
    if detector.thresholds:
        parts.append(threshold_table(detector.thresholds))
    return "\n".join(parts)


def meanings(title: str) -> dict[str, str]:
    """The list of "- name: meaning" under this title in the comment of detectors.def."""
    (items,) = re.findall(rf"^// {title}:\n((?:// .*\n)+)", MEANINGS.read_text("utf-8"), re.MULTILINE)
    return dict(re.findall(r"^// - ([a-z-]+): (.*)", items.replace("\n//   ", " "), re.MULTILINE))


def cause_table(causes: dict[str, str], detectors: list[Detector]) -> str:
    return table(
        ("cause", "meaning", "detectors"),
        (
            (f"`{cause}`", meaning, ", ".join(d.link() for d in detectors if cause in d.causes))
            for cause, meaning in causes.items()
        ),
    )


def render(_product: Product) -> str:
    known = {"second": Quantity(1, is_time=True), "millisecond": Quantity(0.001, is_time=True)}
    sections = [
        f"## {title}\n\n" + threshold_table(t for path in paths for t in thresholds_in(path.read_text("utf-8"), known))
        for title, paths in SECTIONS.items()
    ]
    detectors = list(read_detectors(known))
    causes, harm = meanings("Causes"), meanings("Harm")
    if unmatched := {cause for detector in detectors for cause in detector.causes} ^ {*causes, *harm}:
        raise ValueError(f"{sorted(unmatched)} must have both a detector and a meaning in {MEANINGS}")
    return "\n".join(
        [
            "# Incident causes and thresholds\n",
            "This page lists the causes of [incidents](../incidents.md), and quotes the detectors in"
            " `libkparse/src/analysis/incidents`.\n",
            "## Causes\n",
            cause_table(causes, detectors),
            "## Harm\n",
            "When clients suffer and no known cause explains why, the report names the harm itself as the cause.\n",
            cause_table(harm, detectors),
            "## Operations\n",
            "The report lists these routine operations separately from the incidents.\n",
            table(("kind", "meaning"), ((f"`{kind}`", text) for kind, text in meanings("Operations").items())),
            *sections,
            "## Detectors\n",
            *map(detector_section, detectors),
        ]
    )
