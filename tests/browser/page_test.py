#!/usr/bin/env python3
"""The web page in a real browser: the whole journey, and everything that may come in between.

SLUICE_BIN: folder of sluiced and sandbox-provider (default build/bin).
SLUICE_TEST_OUTPUT: folder for screenshots and logs (default build/test-output/browser).
One story: page_test.py Journey.test_nothing_to_pay. Exits with 77 where no Chromium can be driven."""
import pathlib
import signal
import sys
import unittest

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parent))
import webdriver  # noqa: E402
from appearance_stories import Appearance  # noqa: E402,F401
from cancellation_stories import Cancellation  # noqa: E402,F401
from choice_stories import Choosing  # noqa: E402,F401
from docs_stories import Docs  # noqa: E402,F401
from edge_stories import Limit, Widget, Work  # noqa: E402,F401
from gate_stories import Embedded, Gate, OwnGate  # noqa: E402,F401
from hall_stories import Hall  # noqa: E402,F401
from identity_stories import Identity  # noqa: E402,F401
from journey_stories import Journey  # noqa: E402,F401
from line_stories import Line  # noqa: E402,F401
from network_stories import Loading, Network  # noqa: E402,F401
from order_stories import Order  # noqa: E402,F401
from page_case import OUTPUT, World  # noqa: E402
from payment_stories import Redirect, Refunds, Shop  # noqa: E402,F401
from phone_stories import Phone  # noqa: E402,F401
from sale_stories import FlashSale, Theatre, University  # noqa: E402,F401
from state_stories import ServerState  # noqa: E402,F401
from ticket_stories import Tickets  # noqa: E402,F401

if __name__ == "__main__":
    reason = webdriver.missing()
    if reason:
        print(f"SKIPPED: {reason}")
        sys.exit(77)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # what was started is stopped
    try:
        told = unittest.main(verbosity=2, exit=False)
    finally:
        World.end()
    print(f"screenshots are in {OUTPUT}")
    sys.exit(0 if told.result.wasSuccessful() else 1)
