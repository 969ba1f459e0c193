"""How long a slow phone takes to show a hall of 50 000 seats.

    tests/e2e/run map_bench

Chromium has a screen of 390 by 844 pixels, and its CPU is throttled four times. `hall` is the time from the request for the plan to the first
frame with the map, and `seats` that from choosing a section to the first frame with its seats. Both are medians of seven reloads."""
import pathlib
import statistics
import tempfile

import webdriver
from programs import free_port
from stack import Stack

SECTIONS = [{"id": tier, "name": tier, "blocks": [
    {"id": f"{tier}-{n}", "category": "all", "rows": 20, "seatsPerRow": 25} for n in range(20)]} for tier in "ABCDE"]
AFTER_FRAME = "const afterFrame = (then) => requestAnimationFrame(() => setTimeout(() => then(performance.now())));"
WATCH_HALL = AFTER_FRAME + """
  const hasMap = () => document.querySelector('.seat-map[width] [data-place]');
  window.hallShown = new Promise((done) => new MutationObserver((_, watch) => hasMap() && (watch.disconnect(), afterFrame(done)))
    .observe(document, { subtree: true, attributeFilter: ['width'] }));"""
HALL = """return hallShown.then((at) => at - performance.getEntriesByType('resource').find((e) => /\\/plan/.test(e.name)).startTime)"""
SEATS = AFTER_FRAME + """
  const [began, picker] = [performance.now(), document.querySelector('.place-picker')];
  picker.value = 'C-7';
  picker.dispatchEvent(new Event('change'));
  return new Promise(afterFrame).then((at) => document.querySelector('[data-seat]') && at - began);"""


def measure(stack, browser, event):
    browser.open(f"{stack.url}/#/event/{event}/book")
    browser.find(".seat-map[width]", 60)
    times = []
    for _ in range(7):
        browser.reload()
        times.append((browser.run(HALL), browser.run(SEATS)))
    return [statistics.median(column) for column in zip(*times, strict=True)]


def main():
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        stack = Stack(folder, folder)
        browser = webdriver.Browser(free_port(), folder / "profile", folder / "chromedriver.log")
        try:
            browser.size(390, 844, mobile=True)
            browser.before_each_page(WATCH_HALL)
            browser.cdp("Emulation.setCPUThrottlingRate", rate=4)
            for event, sections in (("small", [{**SECTIONS[2], "blocks": SECTIONS[2]["blocks"][6:8]}]), ("large", SECTIONS)):
                stack.put_event(id=event, name=event, categories=[{"id": "all", "price": 5000}], sections=sections)
                hall, seats = measure(stack, browser, event)
                print(f"{sum(len(s['blocks']) for s in sections) * 500:>6} seats: hall {hall:.0f} ms, seats {seats:.0f} ms")
        finally:
            browser.close()
            stack.stop()


if __name__ == "__main__":
    main()
