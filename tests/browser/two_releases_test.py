#!/usr/bin/env python3
"""In Chromium: whole purchases during a rolling upgrade, with a node of the last release and one of this behind one address."""
import collections
import itertools
import re

import relay
import webdriver
from harness import Customer, definition, free_port
from page_case import OUTPUT, PageSteps, main
from programs import PROGRAMS
from release_upgrade_test import ReleasedCluster
from released import SELECTED


class TwoReleases(ReleasedCluster, PageSteps):
    TLS = False

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.restart_as(1, PROGRAMS)
        cls.new, cls.old = ((cls.cluster[n].host, cls.cluster[n].port) for n in (1, 2))
        OUTPUT.mkdir(parents=True, exist_ok=True)
        cls.browser = webdriver.Browser(free_port(), cls.folder / "profile", cls.folder / "chromedriver.log")
        cls.addClassCleanup(cls.browser.close)

    def buy(self, event, page_from, rest_from):
        """The buyer loads the page from `page_from`. All that the page requests, also when it reloads itself, goes to the nodes of
        `rest_from`, which take turns for each path."""
        self.event = event
        self.cluster.put_event(definition(event, admission={"usersPerMinute": 6000, "maxActiveUsers": 1}))
        inside = Customer(self.cluster[1], event).enter()
        nodes = collections.defaultdict(lambda: itertools.cycle(rest_from))
        balancer = relay.Relay(self.new)
        self.addCleanup(balancer.close)
        page_loads = [page_from] * 2
        balancer.node_for = lambda exchange: page_loads.pop() if exchange.path == "/" and page_loads else next(nodes[exchange.path])
        self.browser.open(f"{balancer.url}/#/event/{event}")
        self.join()
        self.at_step("line")
        self.browser.reload()
        self.browser.wait(lambda: self.browser.text(".place") == "1", "the place")
        inside.http.post(inside.base + "/queue/complete", {}, inside.token)
        self.browser.find(".view-seats", 60)
        balancer.break_all()
        self.choose("A-1-1")
        page_loads.append(self.old if page_from == self.new else self.new)
        self.reload_at("checkout")  # the other release's page goes on with what this one has stored
        self.wait_seat_map("checkout")
        self.pay()
        self.browser.wait_text("Your booking is confirmed", seconds=60)
        # The new page asks again for what only new nodes have.
        self.assertEqual([e.target for e in balancer.exchanges if e.status == 404 and not re.search("/purchase-|/plan", e.path)], [])

    def test_the_new_page_with_both_nodes(self):
        self.buy("new-page", self.new, [self.old, self.new])

    def test_the_old_page_with_a_new_node(self):
        self.buy("old-page", self.old, [self.new])

    def test_the_old_page_with_scripts_from_both(self):
        self.buy("both", self.old, [self.new, self.old])


if __name__ == "__main__":
    main(webdriver.missing() or SELECTED.missing)
