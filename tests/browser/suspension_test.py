"""What buyers and operators see while an event is suspended after a fault, and afterwards."""
import contextlib
import os
import resource
from http.client import HTTPException

from console_case import PHONE, ConsoleTest, main
from page_case import PageSteps
from programs import PROGRAMS, wait_for
from stack import CONCERT

NOTICE = "This sale is interrupted by a technical problem."


class Suspension(ConsoleTest, PageSteps):
    event = "concert"

    def suspend(self):
        node = self.stack.node
        node.stop()
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        os.environ["SLUICE_TEST_FAULTS"] = "poison-assertion"
        node.build = PROGRAMS / "faulty"
        node.start()
        with contextlib.suppress(OSError, HTTPException):
            node.client().post("/api/v1/events/concert/queue", {"userId": "poison-assertion"})
        node.process.wait(30)
        node.start(wait=False).process.wait(30)
        node.start()
        wait_for(lambda: node.client().get("/api/v1/events/concert/status").json.get("suspended"), 30, "the suspension")

    def test_pages_say_so_and_the_purchase_goes_on_afterwards(self):
        self.stack.put_event(**CONCERT, identity="trusted")
        self.browser.open(f"{self.url}/#/event/concert")
        self.join()
        self.pick("A-1-1")
        self.suspend()
        self.browser.click(".basket button.main")
        self.browser.wait_text(NOTICE)
        self.browser.size(*PHONE)
        self.browser.screenshot(self.output("suspended-seats"))

        self.browser.open(f"http://localhost:{self.stack.port}/#/event/concert")  # a newcomer, without the buyer's storage
        self.browser.run("localStorage.setItem('sluice.language', JSON.stringify('ko'))")
        self.browser.reload()
        self.browser.wait_text("기술적인 문제로 예매가 일시 중단되었습니다.")
        self.browser.screenshot(self.output("suspended-join-ko"))
        self.browser.open(f"{self.url}/admin#/events/concert/live")
        self.enter_key(self.stack.key)
        self.browser.wait_text("The event is suspended after a fault.")
        self.look("suspended")

        self.stack.admin("POST", "/cluster/actions/release", {"event": "concert"})
        self.browser.open(f"{self.url}/#/event/concert")
        self.at_step("checkout")  # the page repeats the request that was refused
        self.pay()
        self.at_step("receipt")


if __name__ == "__main__":
    main()
