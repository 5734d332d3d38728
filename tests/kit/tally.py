# SPDX-License-Identifier: MIT
"""The one rule for a script's result: it passes only if it checked something, and nothing was wrong."""


def conclude(checked, wrong):
    """Prints the script's last line, and returns its exit status."""
    if not checked:
        print("failed: nothing was checked")
    print(f"{checked} checked, {wrong} wrong")
    return 0 if checked and not wrong else 1


def conclude_with_problems(checked, problems):
    """Prints each problem first."""
    for problem in problems:
        print(problem)
    return conclude(checked, len(problems))


def too_many_left_out(left_out, total, why):
    """Says which inputs a check left out. Returns a list of problems, which is empty unless that is most inputs."""
    if left_out:
        print(f"left out {len(left_out)} of {total} inputs {why}, such as {'; '.join(map(str, left_out[:3]))}")
    return [f"most inputs were left out, {why}"] if 2 * len(left_out) > total else []
