"""Fails unless each pattern of -Dtest or -Dit.test has run a test. Maven passes if one matches nothing, or is skipped.

Usage: tests_ran.py START MAVEN_ARGUMENT...   Reports from before START, in seconds since 1970, do not count.
"""

import sys
from fnmatch import fnmatchcase
from pathlib import Path
from xml.etree import ElementTree

start, *arguments = sys.argv[1:]
patterns = [
    pattern
    for argument in arguments
    if argument.startswith(("-Dtest=", "-Dit.test="))
    for pattern in argument.partition("=")[2].split(",")
]
ran = [
    report.stem.rpartition(".")[2].partition("$")[0] + "#" + case.attrib["name"]
    for report in Path("modules").glob("*/target/*-reports/TEST-*.xml")
    if patterns and report.stat().st_mtime >= float(start)
    for case in ElementTree.parse(report).iter("testcase")
    if case.find("skipped") is None
]
idle = [each for each in patterns if not any(fnmatchcase(test, each if "#" in each else each + "#*") for test in ran)]
if idle:
    sys.exit(f"No test has run for {idle}. If you have renamed a test, also rename it in .ci.")
