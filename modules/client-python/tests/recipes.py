"""The recipes of docs/start/applications.md, so that the tests run the text that users copy."""

import re
from pathlib import Path

PAGE = (Path(__file__).parents[3] / "docs/start/applications.md").read_text()


def recipe(file):
    return re.search(rf"```python\n# {file}\n(.*?)```", PAGE, re.DOTALL)[1]
