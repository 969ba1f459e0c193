"""Deliveries a second to a receiver that takes 200 ms for each, for a quiet machine and an optimised build.

    tests/e2e/run delivery_bench [PEOPLE]

PEOPLE (default 10000) are called, and three webhooks in turn send their notices from the start of the feed: one request at a time, with the default
concurrency, and by mail. Each is measured from its first request until it has sent everything, or for ten seconds."""
import asyncio
import concurrent.futures
import pathlib
import sys
import tempfile
import threading
import time

from harness import Node, Provider, definition, wait_for

DELAY = 0.2
LONGEST = 10


class SlowServer:
    """`done` has the time at which each record was accepted."""

    def __init__(self, talk):
        self.done, self.talk = [], talk
        loop = asyncio.new_event_loop()
        self.port = loop.run_until_complete(asyncio.start_server(self.serve, "127.0.0.1", 0, backlog=1024)).sockets[0].getsockname()[1]
        threading.Thread(target=loop.run_forever, daemon=True).start()

    async def serve(self, reader, writer):
        try:
            await self.talk(self, reader, writer)
        except (asyncio.IncompleteReadError, ConnectionError):
            pass  # the webhook was deleted
        writer.close()

    async def accept(self):
        await asyncio.sleep(DELAY)
        self.done.append(time.monotonic())


async def http(server, reader, writer):
    while True:
        head = (await reader.readuntil(b"\r\n\r\n")).lower()
        await reader.readexactly(int(head.split(b"content-length:")[1].split()[0]))
        await server.accept()
        writer.write(b"HTTP/1.1 204 No Content\r\n\r\n")


async def smtp(server, reader, writer):
    writer.write(b"220 bench\r\n")
    while not (line := await reader.readuntil(b"\n")).startswith(b"QUIT"):
        if line.startswith(b"DATA"):
            writer.write(b"354 go on\r\n")
            await reader.readuntil(b"\r\n.\r\n")
            await server.accept()
        writer.write(b"250 ok\r\n")


def measure(node, people, talk, **terms):
    server = SlowServer(talk)
    url = f"{talk.__name__}://127.0.0.1:{server.port}"
    node.admin("POST", "/webhooks", {"name": "bench", "url": url, "types": ["notice"], "from": "start", **terms})
    began = wait_for(lambda: server.done, 30, "the first delivery", 0.01)[0] - DELAY
    cpu = node.cpu_seconds()
    wait_for(lambda: len(server.done) >= people or time.monotonic() > began + LONGEST, 2 * LONGEST, "the end", 0.05)
    done, cpu = list(server.done), node.cpu_seconds() - cpu
    node.admin("DELETE", "/webhooks/bench")
    return len(done) / (done[-1] - began), cpu / (done[-1] - began)


def main():
    people = int(sys.argv[1]) if len(sys.argv) > 1 else 10_000
    with tempfile.TemporaryDirectory() as name:
        provider = Provider(pathlib.Path(name)).start()
        node = Node(pathlib.Path(name), provider.port, "--webhook-allow", "127.0.0.1").start()
        try:
            node.put_event(definition("show", notices="en", identity="keyed", area=people,
                                      admission={"mode": "always", "maxActiveUsers": people, "claimWindowSeconds": 600}))

            def join(first):
                client = node.client(node.key)
                for n in range(first, people, 8):
                    assert client.post("/api/v1/events/show/queue", {"userId": f"buyer-{n}@shop.example"}).status in (200, 202)
            with concurrent.futures.ThreadPoolExecutor(8) as pool:
                list(pool.map(join, range(8)))
            serial, _ = measure(node, people, http, concurrency=1)
            print(f"one at a time: {serial:.1f}/s")
            for label, talk, terms in (("notices", http, {}), ("mail", smtp, {"sender": "tickets@shop.example"})):
                rate, load = measure(node, people, talk, **terms)
                print(f"{label}: {rate:.0f}/s, {rate / serial:.0f} times as many, with {load:.2f} of a core in the node")
        finally:
            node.end()
            provider.end()


if __name__ == "__main__":
    main()
