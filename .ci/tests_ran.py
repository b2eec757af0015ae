"""Fails if -Dgroups or -Dtest has run no test. Maven passes if they match nothing, or only tests that are skipped.

It also prints the checks that this host could not run, and appends them to the file that $SKIPPED_CHECKS names.

Usage: tests_ran.py START MAVEN_ARGUMENT...   Reports from before START, in seconds since 1970, do not count.
"""

import os
import re
import sys
from pathlib import Path
from xml.etree import ElementTree

start, *arguments = sys.argv[1:]
cases = [
    (case.get("name"), case.find("skipped"))
    for report in Path("modules").glob("*/target/*-reports/TEST-*.xml")
    if report.stat().st_mtime >= float(start)
    for case in ElementTree.parse(report).iter("testcase")
]
incomplete = [
    f"SKIPPED a check of {name}: {found[1]}\n"
    for name, skipped in cases
    if skipped is not None and (found := re.search("SkippedCheckException: (.*)", skipped.text or ""))
]
sys.stdout.writelines(incomplete)
with open(os.environ.get("SKIPPED_CHECKS", os.devnull), "a") as file:
    file.writelines(incomplete)

filters = [argument for argument in arguments if argument.startswith(("-Dgroups=", "-Dtest="))]
if filters and not incomplete and all(skipped is not None for _, skipped in cases):
    sys.exit(f"No test has run for {' '.join(filters)}. Check the tags of the tests, and .ci/parts.sh.")
