"""What a whole university's catalogue costs a node and a student's phone.

    tests/e2e/run catalogue_bench

`stall` is the longest wait of a join to other events, while an event with 10 000 areas is applied, opened or changed.
The page has 4 500 sections. Chromium has a screen of 390 by 844 pixels, and its CPU is throttled four times."""
import pathlib
import random
import statistics
import tempfile
import threading
import time

import webdriver
from harness import Node, definition, free_port

OTHERS = 12  # some share the partition
SYLLABLES = "가경계고공과관교구국기논대데동문물미법보사산생설세수시신실어역영원위유의이인일자전정제조중지체컴통학한행현화회"
SEARCH = """
  const [began, field] = [performance.now(), document.querySelector('#search')];
  field.value = arguments[0];
  field.dispatchEvent(new Event('input'));
  return new Promise((done) => requestAnimationFrame(() => setTimeout(() => done(performance.now() - began))));"""
BYTES = """
  const all = [...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')];
  return all.filter((e) => e.name.includes(arguments[0])).reduce((sum, e) => sum + e.transferSize, 0);"""


def catalogue(event, sections, **settings):
    dice = random.Random(59)

    def words(length):
        return "".join(dice.choices(SYLLABLES, k=length))
    professors, departments = [words(3) for _ in range(sections // 3)], [words(4) + "학과" for _ in range(170)]
    groups = [{"id": f"CS{n:05}", "name": words(7), "limitPerUser": 1} for n in range(sections // 2)]
    areas = [{"id": f"{group['id']}-{number}", "name": f"{group['name']} {number}", "category": "seat", "capacity": dice.choice([30, 40, 60]),
              "credits": dice.choice([1.5, 2, 3]), "groups": [group["id"]], "waitingList": True,
              "slots": [f"{dice.choice(['Mon/Wed', 'Tue/Thu'])} {hour}:00-{hour + 1}:15" for hour in [dice.randrange(9, 18)]],
              "description": f"{dice.choice(professors)} · {dice.randrange(100, 700)}-{dice.randrange(100, 500)} · {departments[n * 170 // len(groups)]}"}
             for n, group in enumerate(groups) for number in ("001", "002")]
    buyer_groups = [{"id": f"g{n}", "name": name, "codes": [f"CODE-{n}"]} for n, name in enumerate(departments)]
    return definition(event, rows=0, price=0, areas=areas, groups=groups, buyerGroups=buyer_groups, creditsPerUser=19.5, **settings)


def report_stall(node, what, action):
    waits, is_done = [], threading.Event()

    def join():
        client = node.client()
        while not is_done.wait(0.001):
            began = time.monotonic()
            assert client.post(f"/api/v1/events/other-{len(waits) % OTHERS}/queue", {"userId": f"{what}-{len(waits)}"}).status < 300
            waits.append(time.monotonic() - began)
    thread = threading.Thread(target=join)
    thread.start()
    action()
    time.sleep(2)
    is_done.set()
    thread.join()
    print(f"{what}: stall {max(waits) * 1000:.0f} ms", flush=True)


def measure_node(node):
    for number in range(OTHERS):
        node.put_event(definition(f"other-{number}"))
    event = catalogue("largest", 10_000, sale={"opensAt": "2031-04-01T09:00"})
    report_stall(node, "applying", lambda: node.put_event(event))
    report_stall(node, "opening", lambda: node.admin("POST", "/events/largest/actions/open", {}))
    event["areas"][7]["capacity"] -= 1
    report_stall(node, "lowering a capacity", lambda: node.put_event(event))


def measure_page(node, browser):
    node.put_event(catalogue("term", 4_500, identity="anonymous", wording="courses"))
    browser.size(390, 844, mobile=True)
    browser.cdp("Emulation.setCPUThrottlingRate", rate=4)
    browser.open(f"http://127.0.0.1:{node.port}/#/event/term")
    browser.press("button", "Choose your courses")
    browser.find("#search")
    time.sleep(5)
    print(f"a first visit transfers {browser.run(BYTES, '') / 1000:.0f} kB, of which {browser.run(BYTES, '/catalogue/') / 1000:.0f} kB are the catalogue")
    times = [browser.run(SEARCH, text) for text in ("ㄱ", "경", "경계", "ㄱㄱ", "cs0", "cs012", "학과 mon", "", "09:00")]
    print(f"a search takes {statistics.median(times):.0f} ms (longest {max(times):.0f} ms)")


def main():
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        node = Node(folder, free_port())
        try:
            measure_node(node.start())
            browser = webdriver.Browser(free_port(), folder / "profile", folder / "chromedriver.log")
            try:
                measure_page(node, browser)
            finally:
                browser.close()
        finally:
            node.end()


if __name__ == "__main__":
    main()
