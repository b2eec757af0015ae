"""Fails if -Dgroups or -Dtest has run no test. Maven passes if they match nothing, or only tests that are skipped.

Usage: tests_ran.py START MAVEN_ARGUMENT...   Reports from before START, in seconds since 1970, do not count.
"""

import sys
from pathlib import Path
from xml.etree import ElementTree

start, *arguments = sys.argv[1:]
filters = [argument for argument in arguments if argument.startswith(("-Dgroups=", "-Dtest="))]
if filters and not any(
    case.find("skipped") is None
    for report in Path("modules").glob("*/target/*-reports/TEST-*.xml")
    if report.stat().st_mtime >= float(start)
    for case in ElementTree.parse(report).iter("testcase")
):
    sys.exit(f"No test has run for {' '.join(filters)}. Check the tags of the tests, and .ci/parts.sh.")
