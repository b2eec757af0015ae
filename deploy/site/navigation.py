"""A MkDocs hook that takes the navigation from docs/README.md, so that the pages are listed in only one place."""

import posixpath
import re
from pathlib import Path


def on_config(config):
    index = Path(config.docs_dir, "docs/README.md").read_text("utf-8")
    config.nav = [{"Overview": "README.md"}, {"All pages": "docs/README.md"}]
    for section in index.split("\n## ")[1:]:
        rows = re.findall(r"^\| \[(.+?)\]\((.+?)\)", section, re.MULTILINE)
        pages = [{title: posixpath.normpath(f"docs/{link}")} for title, link in rows]
        config.nav.append({section.partition("\n")[0]: pages})
