"""Prints the chart of the comparison as SVG. Usage: chart.py FOLDER_WITH_THE_JSON_REPORTS"""

import json
import re
import sys
from pathlib import Path

FAULTS = {
    "dead": "The primary dies",
    "hanging": "The primary hangs",
    "restart": "The primary restarts at once",
    "old-data": "The primary returns with old data",
}
CLIENTS = {
    "Kafka": ("Evenkeel with its client", "#1a58c2"),
    "DNS": ("Evenkeel with DNS only", "#7ba7e8"),
    "plain.evenkeel.test": ("Route 53 health checks alone", "#8a94a3"),
}
BAR_LEFT, BAR_WIDTH, MOVES_RIGHT, LOST_RIGHT, ROW = 245, 295, 680, 780, 22


def seconds(duration):
    """Reads a duration of ISO 8601, such as PT1M30.5S."""
    return sum(float(n) * {"H": 3600, "M": 60, "S": 1}[unit] for n, unit in re.findall(r"([\d.]+)([HMS])", duration))


def text(x, y, words, anchor="start", style=""):
    return f'<text x="{x:.0f}" y="{y}" text-anchor="{anchor}" class="{style}">{words}</text>'


def row(y, name, client, longest):
    label, colour = CLIENTS[name]
    outage = seconds(client["outage"])
    width = BAR_WIDTH * outage / longest
    yield text(32, y, label)
    yield f'<rect x="{BAR_LEFT}" y="{y - 13}" width="{width:.0f}" height="17" rx="2" fill="{colour}"/>'
    yield text(BAR_LEFT + width + 6, y, f"{outage:.0f} s")
    yield text(MOVES_RIGHT, y, client["moves"], "end")
    yield text(LOST_RIGHT, y, f"{client['writes']['lost']:,}", "end")


def draw(results):
    longest = max(seconds(client["outage"]) for clients in results.values() for client in clients.values())
    yield text(BAR_LEFT, 26, "Outage", style="muted")
    yield text(MOVES_RIGHT, 26, "Moves of traffic", "end", "muted")
    yield text(LOST_RIGHT, 26, "Lost writes", "end", "muted")
    y = 26
    for fault, title in FAULTS.items():
        y += ROW + 6
        yield text(20, y, title, style="title")
        for name in CLIENTS:
            y += ROW
            yield from row(y, name, results[fault][name], longest)
    yield text(20, y + 32, "Default times, a TTL of 60 s, 5 writes a second, one run each. AWS is simulated.", style="muted")


def read(report):
    return {client["name"]: client for client in json.loads(report.read_text("utf-8"))["clients"]}


if __name__ == "__main__":
    print('<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 800 452" font-family="system-ui, sans-serif" font-size="13">')
    print("<style>text { fill: #18212f } .muted { fill: #556173 } .title { font-weight: 600 }</style>")
    print('<rect width="800" height="452" rx="8" fill="#fff"/>')
    print("\n".join(draw({fault: read(Path(sys.argv[1]) / f"{fault}.json") for fault in FAULTS})))
    print("</svg>")
