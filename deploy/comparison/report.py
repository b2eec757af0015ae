"""Prints the results of 'evenkeel lab measure' as tables, and draws a chart. Usage: report.py DIRECTORY CHART.svg"""

import json
import sys
from pathlib import Path
from statistics import median

SETTINGS = {"FAST": "The fast setting, with a TTL of 10 s", "DEFAULT": "Default times and a TTL of 60 s"}
FAULTS = {
    "KILL": "The primary dies",
    "HANG": "The primary hangs, and returns",
    "INCOMPLETE": "The primary dies, and the standby lacks data",
}
APPLICATIONS = {
    "route53": ("Route 53 alone", "#8a94a3"),
    "unchanged": ("Evenkeel, unchanged application", "#7ba7e8"),
    "haproxy": ("Evenkeel, through HAProxy", "#4a80d5"),
    "evenkeel": ("Evenkeel's client", "#1a58c2"),
}
COLUMNS = ["Searches pause", "Writes pause", "Incomplete searches", "Lost writes"]
BAR_LEFT, BAR_WIDTH, SEARCHES_RIGHT, INCOMPLETE_RIGHT, LOST_RIGHT, ROW = 255, 190, 595, 700, 780, 22


def number(value):
    return f"{value:,.0f}" if value >= 10 or value == int(value) else f"{value:.1f}"


def summarize(values, unit, with_worst):
    usual, worst = number(median(values)) + unit, number(max(values)) + unit
    return f"{usual} (worst {worst})" if with_worst and worst != usual else usual


def pause(runs, calls, with_worst):
    unended = sum(not run[calls]["hasEnded"] for run in runs)
    if unended == len(runs):
        return "no recovery"
    note = f", no recovery in {unended} of {len(runs)}" if unended else ""
    return summarize([run[calls]["seconds"] for run in runs], " s", with_worst) + note


def cells(runs, with_worst):
    """The values of COLUMNS. Lost writes cannot be counted while the active cluster is down."""
    lost = [run["lost"] for run in runs if run.get("lost") is not None]
    return [
        pause(runs, "searches", with_worst),
        pause(runs, "writes", with_worst),
        summarize([run["incompleteSearches"] for run in runs], "", with_worst),
        summarize(lost, "", with_worst) if lost else "-",
    ]


def runs_of(results, application):
    return [figures for result in results for figures in result["applications"] if figures["name"] == application]


def table(title, results):
    yield f"\n{title}. Runs: {len(results)}"
    for name in sorted({name for result in results for name in result["dnsMovedAfter"]}):
        times = [result["dnsMovedAfter"][name] for result in results if name in result["dnsMovedAfter"]]
        yield f"Route 53 moved {name} after {summarize(times, ' s', True)}"
    yield f"\n| Application | {' | '.join(COLUMNS)} |"
    yield "| --- " * (1 + len(COLUMNS)) + "|"
    for application, (label, _) in APPLICATIONS.items():
        yield f"| {label} | {' | '.join(cells(runs_of(results, application), True))} |"


def text(x, y, words, anchor="start", style=""):
    return f'<text x="{x:.0f}" y="{y}" text-anchor="{anchor}" class="{style}">{words}</text>'


def row(y, application, runs, longest):
    label, colour = APPLICATIONS[application]
    searches, writes, incomplete, lost = cells(runs, False)
    seconds = median(run["writes"]["seconds"] for run in runs)
    width = BAR_WIDTH * (seconds / longest if any(run["writes"]["hasEnded"] for run in runs) else 1)
    yield text(32, y, label)
    yield f'<rect x="{BAR_LEFT}" y="{y - 13}" width="{width:.0f}" height="17" rx="2" fill="{colour}"/>'
    yield text(BAR_LEFT + width + 6, y, writes)
    yield text(SEARCHES_RIGHT, y, searches, "end")
    yield text(INCOMPLETE_RIGHT, y, incomplete, "end")
    yield text(LOST_RIGHT, y, lost, "end")


def chart(setting, faults):
    height = 76 + len(faults) * (ROW + 6 + len(APPLICATIONS) * ROW)
    longest = max(each["writes"]["seconds"] for runs in faults.values() for run in runs for each in run["applications"])
    yield f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 800 {height}" font-family="system-ui, sans-serif" font-size="13">'
    yield "<style>text { fill: #18212f } .muted { fill: #556173 } .strong { font-weight: 600 }</style>"
    yield f'<rect width="800" height="{height}" rx="8" fill="#fff"/>'
    yield text(BAR_LEFT, 26, "Writes pause", style="muted")
    yield text(SEARCHES_RIGHT, 26, "Searches pause", "end", "muted")
    yield text(INCOMPLETE_RIGHT, 26, "Incomplete", "end", "muted")
    yield text(LOST_RIGHT, 26, "Lost writes", "end", "muted")
    y = 26
    for fault, results in faults.items():
        y += ROW + 6
        yield text(20, y, FAULTS[fault], style="strong")
        for application in APPLICATIONS:
            y += ROW
            yield from row(y, application, runs_of(results, application), longest)
    note = f"{SETTINGS[setting]}. Medians, at 200 writes and 5 searches per second. AWS is simulated."
    yield text(20, y + 32, note, style="muted")
    yield "</svg>"


def group(results, setting):
    faults = {fault: [r for r in results if (r["times"], r["fault"]) == (setting, fault)] for fault in FAULTS}
    return {fault: runs for fault, runs in faults.items() if runs}


if __name__ == "__main__":
    everything = [json.loads(path.read_text("utf-8")) for path in Path(sys.argv[1]).glob("*.json")]
    settings = {setting: faults for setting in SETTINGS if (faults := group(everything, setting))}
    for setting, faults in settings.items():
        for fault, results in faults.items():
            print("\n".join(table(f"{FAULTS[fault]}. {SETTINGS[setting]}", results)))
    if settings:
        # The first setting that has results.
        Path(sys.argv[2]).write_text("\n".join(chart(*next(iter(settings.items())))) + "\n", "utf-8")
