"""Runs `sluice-bench onsale` while real pages in Chromium wait behind the sample's caching nginx, get their turns and buy.

    tests/e2e/run onsale_pages_bench --output DIR --people 1000000 --cdn --join-seconds 600 --wait-seconds 300

Further arguments go to the benchmark, except --json and --tls. Arrivals pause while the pages join far back, and the hall needs seats for
well over 5 500 buyers. The first has a phone's screen and is in Korean. Their CPU time counts as `otherCpuSeconds`."""
import argparse
import collections
import concurrent.futures
import contextlib
import json
import pathlib
import signal
import sys
import tempfile

from onsale_guests import API, Guest, Sale

FAR_BACK_FROM = 5_100  # people waiting
LONGEST_RUN = 20_000   # seconds; the benchmark's own time limit ends a wait sooner


def play(guest, output):
    """Returns what the page showed. A page's failure does not end the benchmark, whose figures are still of use."""
    failures = []
    try:
        guest.browser.screenshot(output / f"{guest.name}-queue.png", whole=False)
        guest.buy(LONGEST_RUN)
    except Exception as error:
        failures.append(f"{error!r} after {guest.steps()}; the page says {guest.browser.text()[:400]!r}")
        print(guest.name, failures[0], file=sys.stderr)
    guest.browser.screenshot(output / f"{guest.name}-end.png", whole=False)
    seen = {"name": guest.name, "language": guest.browser.run("return document.documentElement.lang"), "queueNumber": guest.journey().get("ticket"),
            "positions": guest.positions(), "streamsOpenedAt": guest.streams_opened_at(), "steps": guest.steps(), "seats": guest.seats(), "failures": failures}
    if seen["positions"] != sorted(seen["positions"], reverse=True):
        failures.append("the position rose")
    if not guest.browser.run("return performance.getEntriesByType('resource').some((e) => e.name.endsWith('/progress'))"):
        failures.append("it was never far back")
    if len(seen["seats"]) != 2:
        failures.append("it did not get two seats")
    guest.closing.close()
    return seen


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter, allow_abbrev=False)
    parser.add_argument("--output", type=pathlib.Path, required=True, help="the folder for report.json, pages.json and screenshots")
    parser.add_argument("--pages", type=int, choices=(1, 2, 3), default=2)
    options, arguments = parser.parse_known_args()
    if {"--json", "--tls"} & set(arguments):
        parser.error("--json and --tls are not supported")
    options.output.mkdir(parents=True, exist_ok=True)
    with concurrent.futures.ThreadPoolExecutor(options.pages) as pool, contextlib.ExitStack() as exits:
        folder = pathlib.Path(exits.enter_context(tempfile.TemporaryDirectory(prefix="sluice-pages-", ignore_cleanup_errors=True)))
        sale = Sale(exits, folder, arguments, options.output / "report.json")
        guests = [Guest(sale, f"page-{n + 1}", is_korean_phone=n == 0) for n in range(options.pages)]
        sale.allow("join")
        sale.allow("sell")
        sale.wait(lambda: sale.waiting() >= FAR_BACK_FROM, LONGEST_RUN, "enough people wait")
        for guest in guests:
            guest.join()
        sale.wait(lambda: all(guest.positions() for guest in guests), 120, "the positions show", 0.3)
        sale.allow("continue")
        pages = list(pool.map(lambda guest: play(guest, options.output), guests))
        (options.output / "pages.json").write_text(json.dumps(pages))
        report = sale.finish(sum(page["queueNumber"] is not None for page in pages), [seat for page in pages for seat in page["seats"]])
        print("nginx, for /progress:", dict(collections.Counter(r.cache for r in sale.front.requests() if r.target == API + "/progress")))
    for page in pages:
        shown = page["positions"] or [None]
        print(f"{page['name']} ({page['language']}): {len(page['positions'])} positions from {shown[0]} to {shown[-1]}, opened a stream at",
              f"{page['streamsOpenedAt']}, bought {page['seats']}, steps {page['steps']}", *(f"FAILED: {why}" for why in page["failures"]))
    return int(bool(report["failures"] or any(page["failures"] for page in pages)))


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # what was started is stopped
    sys.exit(main())
