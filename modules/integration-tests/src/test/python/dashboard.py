"""The operator of DashboardClientIT, LabClientIT and PhoneClientIT.

Arguments: the address of `evenkeel serve`, the directory with the tokens, a directory for screenshots, and the story.
"""

import os
import re
import shutil
import sys
import time
from contextlib import suppress
from pathlib import Path

import schemathesis
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import TimeoutError as PlaywrightTimeout
from playwright.sync_api import expect, sync_playwright
from schemathesis.specs.openapi import checks

URL, TOKENS, SHOTS = sys.argv[1], Path(sys.argv[2]), Path(sys.argv[3])
LIMIT_SECONDS = 120
SIZES = {"desktop": {"width": 1360, "height": 860}, "phone": {"width": 390, "height": 844}}
FULL = "EVENKEEL_FULL_TESTS" in os.environ
MARKUP = "<img src=x onerror=alert(1)>"
SCHEMA = schemathesis.openapi.from_url(f"{URL}/openapi.json", timeout=LIMIT_SECONDS)
CHECKS = [checks.status_code_conformance, checks.content_type_conformance, checks.response_schema_conformance]


def token(name):
    return (TOKENS / f"{name}.token").read_text().strip()


def api(method, path, **values):
    """Calls the API as a colleague would, and checks the answer against the OpenAPI document."""
    where = {"body": values, "media_type": "application/json"} if method == "POST" else {"query": values}
    case = SCHEMA[f"/api/v1/{path}"][method].Case(**where)
    headers = {"Authorization": f"Bearer {token('ann')}"}
    # On a busy machine, a read of Kafka may time out.
    while (answer := case.call_and_validate(headers=headers, checks=CHECKS, timeout=LIMIT_SECONDS)).status_code == 503:
        time.sleep(1)
    return answer


def cause(event):
    """Returns when the Java test has made it happen."""
    print(event)
    input()


def region(page, name):
    return page.get_by_role("region", name=name, exact=True)


def inspect(page, name, *screens):
    """Takes screenshots, and checks layout and accessibility. The full tests try every screen."""
    others = [(device, scheme) for device in SIZES for scheme in ("light", "dark") if (device, scheme) not in screens]
    for device, scheme in [*others, *screens] if FULL else screens:
        size = SIZES[device]
        page.set_viewport_size(size)
        page.emulate_media(color_scheme=scheme)
        page.locator("[role=status]").evaluate_all("all => all.forEach(notices => notices.hidden = true)")
        page.screenshot(path=SHOTS / f"{name}-{device}-{scheme}.png", full_page=True, caret="initial")
        assert page.evaluate("document.documentElement.scrollWidth") <= size["width"], f"{name} is too wide"
        for table in page.locator(".table:is(.past, .lag, .indices)").all():
            assert table.evaluate("table => table.scrollWidth <= table.clientWidth"), f"{name} cuts a table"
        check_accessibility(page)


def check_accessibility(page):
    found = Axe().run(page).response["violations"]
    assert not [each for each in found if each["impact"] in ("serious", "critical")], found


def act(place, verb, reason=None, confirm=None):
    place.get_by_role("button", name=f"{verb}…").first.press("Enter")
    submit(place.page.get_by_role("dialog"), verb, reason, confirm)


def submit(dialog, verb, reason, confirm):
    button = dialog.get_by_role("button", name=verb)
    if reason:
        dialog.get_by_label("Reason").fill(reason)
    # On a busy machine, the gate input-lag comes and goes. The dialog then asks again.
    for _ in range(LIMIT_SECONDS * 4):
        if dialog.is_hidden():
            return
        with suppress(PlaywrightTimeout):
            if confirm:
                dialog.get_by_label("to confirm").fill(confirm, timeout=1000)
            button.click(timeout=1000)
        dialog.page.wait_for_timeout(250)
    raise AssertionError(dialog.inner_text())


def sign_in(page, text):
    page.get_by_label("Token").fill(text)
    page.keyboard.press("Enter")


def go_home(page):
    page.get_by_role("link", name="Overview").click()


def a_reader_sees_everything_and_has_no_buttons(page):
    page.goto(URL)
    sign_in(page, "not-the-right-token")
    expect(page.get_by_role("alert")).to_contain_text("not valid")
    sign_in(page, "5€")
    expect(page.get_by_role("alert")).to_contain_text("not ASCII")
    page.goto("about:blank")
    page.goto(f"{URL}/ui/#token={token('wall')}")
    expect(page).to_have_url(f"{URL}/ui/#/")
    expect(region(page, "Fleet")).to_contain_text("36 of 36 nodes up")
    expect(page.get_by_role("button")).to_have_text(["Sign out"])
    page.get_by_role("button").click()
    sign_in(page, token("ann"))
    expect(region(page, "Services")).to_contain_text("1 of 1 could fail over now")
    expect(region(page, "Services")).to_contain_text("to search-west: ")
    inspect(page, "calm", ("phone", "light"))
    page.get_by_role("link", name="Details").click()
    expect(region(page, "Would a failover work now?")).to_contain_text("assumed: FAILED")
    go_home(page)


def odd_input_gets_an_answer(page):
    page.goto("about:blank")
    page.goto(f"{URL}/ui/#/cluster/%E0")
    expect(page.get_by_role("alert")).to_contain_text("there is no cluster")
    go_home(page)
    page.get_by_role("button", name="Hold…").click()
    reason = page.get_by_role("dialog").get_by_label("Reason")
    reason.fill("  ")
    assert reason.evaluate("input => input.validity.patternMismatch")
    page.go_back()
    expect(page.get_by_role("dialog")).to_have_count(0)
    go_home(page)


def a_switch_stops_if_the_situation_changes(page):
    seen = api("GET", "switches/preview", service="shop", to="standby").json()["version"]
    page.get_by_role("button", name="Switch…").click()
    dialog = page.get_by_role("dialog")
    expect(dialog).to_contain_text("Writes may be lost")
    expect(dialog.get_by_role("button", name="Switch")).to_be_disabled()
    dialog.get_by_label("to confirm").fill("shop")

    api("POST", "holds", subject="shop", reason="index rebuild", **{"for": "1h"})

    expect(dialog).to_contain_text("ann holds shop")
    expect(dialog).to_contain_text("The situation has changed")
    expect(dialog.get_by_label("to confirm")).to_be_empty()
    assert api("POST", "switches", service="shop", to="standby", version=seen, reason="r").status_code == 409
    inspect(page, "switch", ("desktop", "dark"))
    expect(dialog).to_contain_text("may disrupt the work that the hold protects")
    dialog.get_by_label("Override hold once").click()
    submit(dialog, "Switch", "planned maintenance", "shop")
    expect(region(page, "Timeline")).to_contain_text("forced by ann")
    go_home(page)
    expect(region(page, "Services")).to_contain_text("shop is served by search-west")
    act(region(page, "Overrides"), "Release")
    act(region(page, "Services"), "Switch back", "maintenance is over", "shop")
    go_home(page)
    expect(region(page, "Services")).to_contain_text("shop is served by search-east")


def follow(link):
    """Returns the tab that a link opens."""
    with link.page.expect_popup() as popup:
        link.click()
    return popup.value


def the_past_has_the_switch_with_its_author_and_its_report(page):
    expect(page.get_by_role("img", name="Availability of shop")).to_be_visible()
    row = region(page, "History").get_by_role("row").filter(has_text="shop moved to search-west: planned maintenance")
    expect(row.get_by_role("cell").nth(2)).to_have_text("ann")
    with follow(row.get_by_role("link", name="Report")) as report:
        expect(report.get_by_role("main")).to_contain_text("requested by ann")
        assert report.evaluate("origin") == "null", "a report must not get the session"
    row.get_by_role("link", name="shop moved to search-west").click()
    expect(region(page, "Timeline")).to_contain_text("forced by ann")
    go_home(page)


def a_dead_node_is_explained_and_its_replacement_approved(page):
    api("POST", "holds", subject="logs", reason="rolling upgrade", **{"for": "2h"})
    cause("a node dies")
    incident = region(page, "Needs attention").get_by_role("listitem").filter(has_text="has not passed the gate approval")
    expect(incident).to_contain_text("a person must approve it")
    inspect(page, "trouble", ("phone", "dark"), ("desktop", "light"))
    with follow(incident.get_by_role("link", name="Runbook")) as runbook:
        expect(runbook.get_by_role("heading", name="NodeDown")).to_be_in_viewport()
        runbook.screenshot(path=SHOTS / "runbook-desktop.png", caret="initial")
    act(incident, "Acknowledge")
    expect(incident).to_contain_text("acknowledged by ann")

    region(page, "Fleet").get_by_role("link", name="search-east").click()
    expect(region(page, "us-east-1b")).to_contain_text("Connection refused")
    page.get_by_role("button", name="Simulate").click()
    expect(page.get_by_role("main")).to_contain_text("would be FAILED")
    expect(page.get_by_role("img", name="Mean latency: peak 12 ms")).to_be_visible()
    inspect(page, "cluster", ("phone", "light"))
    go_home(page)

    incident.get_by_role("link", name="Why").click()
    page.reload()
    expect(region(page, "Timeline")).to_contain_text("a person must approve it")
    inspect(page, "incident", ("desktop", "dark"))
    check_reading_calls()
    before = read_silenced()
    act(region(page, "Incident"), "Silence", "known")
    expect(region(page, "Incident")).to_contain_text("silenced by ann")
    assert [each.split("@")[0] for each in read_silenced() - before] == ["search-east/data-2"]
    go_home(page)
    page.set_viewport_size(SIZES["phone"])
    waiting = region(page, "Waits for your approval")
    expect(waiting.get_by_role("button", name="Approve…")).to_be_in_viewport(ratio=1)
    inspect(page, "approval", ("phone", "light"))
    act(waiting, "Approve", "it is dead", "search-east/data-2")
    expect(region(page, "Timeline")).to_contain_text("by ann: it is dead")
    expect(region(page, "Timeline")).to_contain_text("I am looking at it")
    go_home(page)
    expect(region(page, "Overrides")).to_contain_text("SILENCE name=NodeDown,subject=search-east/data-2")
    region(page, "Fleet").get_by_role("link", name="logs").click()
    expect(region(page, "Overrides").get_by_role("listitem")).to_contain_text(["rolling upgrade"])
    expect(region(page, "Overrides").get_by_role("button", name="Release…")).to_be_enabled()
    go_home(page)


def read_silenced():
    alerts = api("GET", "status").json()["alerts"]
    return {alert["incident"] for alert in alerts if (alert["suppressed"] or "").startswith("silenced")}


def a_storm_is_resumed(page):
    cause("many nodes die")
    stop = region(page, "Stopped by Evenkeel").get_by_role("listitem").filter(has_text="a storm")
    act(stop, "Resume", "power is back")
    expect(stop).to_be_hidden()


def check_reading_calls():
    blocked = api("GET", "status").json()["blocked"][0]
    calls = {
        "alerts": {},
        "history": {},
        "lag": {},
        "searches": {"cluster": "search-east"},
        "unblocks/preview": {"service": "shop"},
        "cluster": {"name": "search-east"},
        "incident": {"id": blocked["incident"]},
        "approvals/preview": {"incident": blocked["incident"], "subject": blocked["subject"]},
        "can-failover": {"service": "shop"},
        "what-if": {"subject": "zone:us-east-1b"},
    }
    for path, query in calls.items():
        assert api("GET", path, **query).status_code == 200, path


def markup_in_a_reason_stays_text(page):
    act(region(page, "Services"), "Hold", MARKUP)
    expect(region(page, "Overrides")).to_contain_text(MARKUP)
    act(page.get_by_role("banner"), "Stop everything", MARKUP)
    expect(page.get_by_role("main")).to_contain_text(f"ann holds everything: {MARKUP}")
    expect(page.locator(".headline.good")).to_have_count(0)
    act(page.get_by_role("main"), "Release", "false alarm")
    expect(region(page, "Last hour")).to_contain_text("ann released the hold on everything")


def everything_can_be_stopped_without_the_stream_and_without_reads(page):
    def unavailable(route):
        if route.request.method == "GET" and "/session" not in route.request.url:
            route.fulfill(status=503, json={"error": "too many reads are in progress"})
        else:
            route.continue_()

    page.route("**/api/v1/**", unavailable)
    page.reload()
    expect(page.get_by_role("heading", level=1)).to_contain_text("UNKNOWN")
    act(page.get_by_role("banner"), "Stop everything", "no stream")
    page.unroute("**/api/v1/**")
    expect(page.get_by_role("main")).to_contain_text("holds everything: no stream")
    act(page.get_by_role("main"), "Release", "it is back")


def the_last_picture_stays_while_kafka_is_away(page, active):
    headline = page.get_by_role("heading", level=1)
    cause("Kafka dies")
    expect(headline).to_contain_text("UNKNOWN")
    expect(page.get_by_role("main")).to_contain_text("create the file HOLD")
    expect(region(page, "Services")).to_contain_text(f"shop is served by {active}")
    expect(region(page, "Services")).not_to_contain_text("READY")
    expect(region(page, "Services")).not_to_contain_text("could fail over now")
    expect(region(page, "Services")).not_to_contain_text("gates passed")
    expect(page.get_by_role("main")).not_to_contain_text("No incident needs attention")
    expect(page.get_by_role("main")).not_to_contain_text("No action is running")
    page.screenshot(path=SHOTS / "no-kafka-desktop.png", caret="initial")
    cause("Kafka returns")
    expect(headline).not_to_contain_text("UNKNOWN")


def old_data_turns_grey_and_recovers(page):
    page.clock.install()
    cause("serve hangs")
    # A heartbeat that was already on its way sets the clock of the page back.
    while "out of date" not in page.get_by_role("heading", level=1).inner_text():
        page.clock.fast_forward(31_000)
        page.wait_for_timeout(500)
    expect(page.locator("main > .view")).to_have_css("filter", "grayscale(1)")
    expect(page.get_by_role("button", name="Switch…")).to_be_disabled()
    expect(page.get_by_role("button", name=re.compile("Acknowledge|Silence"), disabled=False)).to_have_count(0)
    expect(page.get_by_role("button", name="Stop everything…")).to_be_enabled()
    page.screenshot(path=SHOTS / "stale-desktop.png", caret="initial")
    cause("serve continues")
    expect(page.get_by_role("button", name="Switch…")).to_be_enabled()


def the_report_of_a_drill_needs_no_other_file(page):
    requests = []
    page.on("request", lambda request: requests.append(request.url))
    page.goto((TOKENS / "report.html").as_uri())
    expect(page.locator("header")).to_contain_text("PASSED")
    expect(page.get_by_role("img")).to_have_count(3)
    for device, size in SIZES.items():
        page.set_viewport_size(size)
        page.screenshot(path=SHOTS / f"report-{device}.png", full_page=True, caret="initial")
        assert page.evaluate("document.documentElement.scrollWidth") <= size["width"], "the report is too wide"
    check_accessibility(page)
    assert page.pdf(path=SHOTS / "report.pdf").count(b"/Type /Page\n") in (1, 2, 3)
    assert len(requests) == 1, requests


def pipeline_story(page):
    a_reader_sees_everything_and_has_no_buttons(page)
    odd_input_gets_an_answer(page)
    a_switch_stops_if_the_situation_changes(page)
    the_past_has_the_switch_with_its_author_and_its_report(page)
    a_dead_node_is_explained_and_its_replacement_approved(page)
    a_storm_is_resumed(page)
    markup_in_a_reason_stays_text(page)
    everything_can_be_stopped_without_the_stream_and_without_reads(page)
    old_data_turns_grey_and_recovers(page)


def lab_story(page):
    the_report_of_a_drill_needs_no_other_file(page)
    page.goto(f"{URL}/ui/#token={token('dashboard')}")
    services = region(page, "Services")
    expect(services).to_contain_text("terminate-instance")
    inspect(page, "lab-calm", ("desktop", "light"))
    cause("a node dies")
    expect(region(page, "Needs attention")).to_contain_text("primary/master-3")
    inspect(page, "lab-trouble", ("desktop", "light"))
    cause("the node returns")
    expect(region(page, "Last hour").get_by_text("primary/master-3 became").first).to_contain_text("became UP")
    for verb, active in ("Switch", "standby"), ("Switch back", "primary"):
        act(services, verb, "planned maintenance", "shop")
        expect(region(page, "Timeline")).to_contain_text(f"new connections reach {active}")
        go_home(page)
        expect(services).to_contain_text(f"shop is served by {active}")
        expect(services).not_to_contain_text("READY")
        inspect(page, "lab-blocked", ("desktop", "light"))
        act(services, "Unblock", "clients have moved", "shop")
        go_home(page)
        expect(services).to_contain_text("READY")
    region(page, "Fleet").get_by_role("link", name="primary").click()
    with follow(page.get_by_role("row").filter(has_text="terminate-instance on shop").get_by_role("link")) as report:
        expect(report.locator("header")).to_contain_text("PASSED")
    inspect(page, "lab-cluster", ("desktop", "light"))
    go_home(page)
    the_last_picture_stays_while_kafka_is_away(page, "primary")


def look(page, name):
    inspect(page, name, ("desktop", "light"), ("phone", "light"))


def the_overview_shows_what_protects_the_service(page):
    page.goto(f"{URL}/ui/#token={token('ann')}")
    services = region(page, "Services")
    expect(services.get_by_text(re.compile("^(GREEN|YELLOW)$"))).to_have_count(2)
    expect(services).to_contain_text("Only the 20 worst of 23 indices")
    expect(services.get_by_role("img", name="Replication lag")).to_be_visible()
    for absent in "not known", "no nodes", "Last equal", "Replacement":
        expect(page.get_by_role("main")).not_to_contain_text(absent)
    look(page, "standalone-calm")
    page.get_by_role("link", name="Details").click()
    indices = page.get_by_role("group", name="Replicated indices of shop")
    expect(indices.get_by_role("row")).to_have_count(21)
    expect(indices.get_by_role("row").filter(has_text="shop-products")).to_contain_text("1,200")
    look(page, "standalone-service")
    for path in "status", "lag":
        assert api("GET", path).status_code == 200
    page.get_by_role("button", name="Sign out").click()
    expect(page.get_by_label("Token")).to_be_visible()


def the_link_of_a_page_needs_a_sign_in_and_changes_nothing(page):
    cause("the primary dies")
    link = (TOKENS / "link").read_text()
    assert token("ann") not in link and "token" not in link, link
    changes = []
    page.on("request", lambda request: request.method != "GET" and changes.append(request.url))
    page.goto("about:blank")
    page.goto(link)
    expect(page.get_by_role("main")).to_contain_text("Sign in to see the incident")
    look(page, "standalone-sign-in")
    sign_in(page, token("ann"))
    expect(region(page, "Result")).to_contain_text("it waits for your approval")
    expect(region(page, "Result").get_by_role("button", name="Approve…")).to_be_in_viewport()
    expect(page).to_have_url(link)
    assert changes == [f"{URL}/api/v1/session"], changes
    look(page, "standalone-incident")
    go_home(page)
    expect(region(page, "Waits for your approval").get_by_role("button")).to_be_in_viewport(ratio=1)
    expect(region(page, "Services")).to_contain_text("Searches can fall back to standby")
    expect(page.locator(".side.active")).to_contain_text("fallback")
    look(page, "standalone-outage")
    page.go_back()


def the_dialog_begins_with_the_loss_and_the_check(page):
    page.get_by_role("button", name="Approve…").click()
    dialog = page.get_by_role("dialog")
    expect(region(page, "What would be lost")).to_contain_text("standby has every replicated write up to")
    expect(region(page, "Check first")).to_contain_text("still reach primary")
    for name in "What would be lost", "Check first":
        expect(region(page, name)).to_be_in_viewport(ratio=1)
    expect(dialog.get_by_role("listitem")).to_have_count(0)
    for device in "desktop", "phone":
        page.set_viewport_size(SIZES[device])
        page.screenshot(path=SHOTS / f"standalone-approve-{device}.png", caret="initial")
    check_accessibility(page)
    submit(dialog, "Approve", "no application reaches it", "shop")


def the_result_and_the_history_name_who_approved(page):
    result = region(page, "Result")
    expect(result).to_contain_text("shop is served by standby")
    expect(result).to_contain_text("DONE")
    expect(result).to_contain_text("approved by operator")
    expect(result).to_contain_text("At the decision: standby/")
    expect(result).to_be_in_viewport()
    look(page, "standalone-result")
    go_home(page)
    rows = region(page, "History").get_by_role("row")
    for text in "approved the failover of shop: no application reaches it", "shop moved to standby":
        expect(rows.filter(has_text=text).filter(has_not_text="INCIDENT").get_by_role("cell").nth(2)).to_have_text("operator")
    look(page, "standalone-moved")


def force_comes_with_what_it_would_lose(page):
    loss = "may lack every write that standby has accepted"
    page.get_by_role("link", name="Details").click()
    expect(page.get_by_role("listitem").filter(has_text="--force catch-up")).to_contain_text(loss)
    look(page, "standalone-force")
    page.get_by_role("button", name="Switch back…").click()
    expect(page.get_by_role("listitem").filter(has_text="Override catch-up once")).to_contain_text(loss)
    page.screenshot(path=SHOTS / "standalone-switch-phone.png", caret="initial")


def phone_story(page):
    page.set_viewport_size(SIZES["phone"])
    the_overview_shows_what_protects_the_service(page)
    the_link_of_a_page_needs_a_sign_in_and_changes_nothing(page)
    the_dialog_begins_with_the_loss_and_the_check(page)
    the_result_and_the_history_name_who_approved(page)
    force_comes_with_what_it_would_lose(page)


def main():
    expect.set_options(timeout=LIMIT_SECONDS * 1000)
    with sync_playwright() as playwright:
        page = playwright.chromium.launch(executable_path=shutil.which("chromium")).new_page()
        page.set_default_timeout(LIMIT_SECONDS * 1000)
        errors = []
        page.on("pageerror", lambda error: errors.append(error.stack))
        try:
            {"pipeline": pipeline_story, "lab": lab_story, "phone": phone_story}[sys.argv[4]](page)
        except Exception:
            print(errors, page.locator("body").inner_text())
            raise
        assert not errors, errors


main()
