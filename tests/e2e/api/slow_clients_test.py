"""Clients that read nothing, or never finish their request, cost a node little memory, and the others are served."""
import contextlib
import resource
import socket

from harness import Case, Customer, definition, main, wait_for

CLIENTS = 10_000
HEAD = "HTTP/1.1\r\nHost: tickets.example\r\n"


class SlowClients(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.provider = cls.make_provider().start()

    def assert_bounded(self, request):
        most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        if most < CLIENTS + 2_000:
            self.skipTest(f"a process may open only {most} files")
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
        node = self.make_node(name=self._testMethodName, provider=self.provider).start()
        self.addCleanup(node.end)
        blocks = [{"id": f"B{b}", "category": "seat", "rows": 100, "seatsPerRow": 50} for b in range(10)]
        node.put_event(definition("gala", sections=[{"id": "hall", "blocks": blocks}]))
        plan = wait_for(lambda: node.client().get("/api/v1/events/gala/plan").body, 10, "the plan is there")
        before = peak = node.resident_kib()
        for count in range(CLIENTS):
            client = self.enterContext(socket.socket())
            client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
            client.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 1400)  # as on a real network
            with contextlib.suppress(ConnectionError):  # it may be closed at once
                client.connect((node.host, node.port))
                client.sendall(request.encode())
            if count % 500 == 499:
                self.assertEqual(node.client().get("/healthz").status, 200)
                peak = max(peak, node.resident_kib())
        Customer(node, "gala").enter().buy("B0-1-1")
        self.assertEqual(node.client().get("/api/v1/events/gala/plan").body, plan)
        added = (max(peak, node.resident_kib()) - before) // 1024
        print(f"{CLIENTS} clients added {added} MiB")
        self.assertLess(added, 100)
        return node

    def test_they_do_not_read_a_large_document(self):
        self.assert_bounded(f"GET /api/v1/events/gala/plan {HEAD}\r\n")

    def test_they_do_not_finish_a_body(self):
        node = self.assert_bounded(f"POST /api/v1/events/gala/queue {HEAD}Content-Length: 60000\r\n\r\n" + " " * 30_000)
        self.assertGreater(node.metric("sluice_http_slow_clients_closed_total"), 0)

    def test_they_do_not_finish_a_header(self):
        self.assert_bounded(f"GET /healthz {HEAD}Cookie: " + "x" * 25_000)


if __name__ == "__main__":
    main()
