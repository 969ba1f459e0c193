#!/usr/bin/env python3
"""The web page in a real browser: the whole journey, and everything that may come in between.

One story: tests/e2e/run page_test Journey.test_nothing_to_pay. Screenshots and logs go to $SLUICE_TEST_OUTPUT, by default
build/test-output/browser."""

import webdriver
from appearance_stories import Appearance  # noqa: F401
from cancellation_stories import Cancellation  # noqa: F401
from choice_stories import Choosing  # noqa: F401
from docs_stories import Docs  # noqa: F401
from edge_stories import Limit, Widget, Work  # noqa: F401
from gate_stories import Embedded, Gate, OwnGate  # noqa: F401
from hall_stories import Hall  # noqa: F401
from identity_stories import Identity  # noqa: F401
from journey_stories import Journey  # noqa: F401
from line_stories import Line  # noqa: F401
from network_stories import Loading, Network  # noqa: F401
from order_stories import Order  # noqa: F401
from page_case import main
from payment_stories import Redirect, Refunds, Shop  # noqa: F401
from phone_stories import Phone  # noqa: F401
from sale_stories import FlashSale, Theatre, University  # noqa: F401
from state_stories import ServerState  # noqa: F401
from ticket_stories import Tickets  # noqa: F401

if __name__ == "__main__":
    main(webdriver.missing())
