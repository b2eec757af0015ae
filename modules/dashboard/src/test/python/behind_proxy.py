"""The operator of NginxClientIT. The argument is the address of the page."""

import shutil
import sys

from playwright.sync_api import expect, sync_playwright

LIMIT_MS = 120_000

expect.set_options(timeout=LIMIT_MS)
with sync_playwright() as playwright:
    page = playwright.chromium.launch(executable_path=shutil.which("chromium")).new_page()
    page.set_default_timeout(LIMIT_MS)
    with page.expect_response("**/evenkeel/api/v1/events") as events:
        page.goto(sys.argv[1])
    assert events.value.ok
    expect(page.get_by_role("banner")).to_contain_text("ann@example.com (act)")
    expect(page.get_by_role("button", name="Sign out")).to_have_count(0)
    page.get_by_role("button", name="Stop everything…").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_label("Reason").fill("bad image")
    dialog.get_by_role("button", name="Stop everything").click()
    expect(dialog).to_be_hidden()
