"""Many buyers on one event loop. Each connection repeats a request on the next node until it gets a final response."""
import asyncio
import collections
import json
import secrets
import time

REQUEST_SECONDS = 60  # for one request with all its repeats


class Response:
    def __init__(self, status, body):
        self.status = status
        self.json = json.loads(body) if body else {}
        self.code = self.json.get("code") if status >= 400 else None

    def __repr__(self):
        return f"{self.status} {self.json}"


class Socket(asyncio.Protocol):
    """One request at a time. Sluice sends Content-Length with every body."""

    def __init__(self):
        self.transport = None
        self.received = b""
        self.waiter = None

    def connection_made(self, transport):
        self.transport = transport

    def connection_lost(self, _):
        if self.waiter and not self.waiter.done():
            self.waiter.set_exception(ConnectionError())

    def data_received(self, data):
        self.received += data
        head, separator, body = self.received.partition(b"\r\n\r\n")
        if not separator:
            return
        head = head.lower()
        _, _, length = head.partition(b"\r\ncontent-length:")
        if len(body) >= int(length.partition(b"\r")[0] or 0):
            self.received = b""
            self.waiter.set_result((int(head[9:12]), b"\r\nretry-after:" in head, body))

    def send(self, request):
        self.waiter = asyncio.get_running_loop().create_future()
        self.transport.write(request)
        return self.waiter


class Connection:
    def __init__(self, crowd, number):
        self.crowd = crowd
        self.node = number
        self.socket = None

    def close(self):
        if self.socket:
            self.socket.transport.close()
        self.socket = None

    async def call(self, method, path, token=None, body=None, expect=(200, 201, 202, 204), wait=False):
        """`expect` lists statuses and error codes. Every POST has an idempotency key, so repeating it is safe."""
        content = b"" if body is None else json.dumps(body).encode()
        head = f"{method} {path} HTTP/1.1\r\nHost: sluice\r\nContent-Length: {len(content)}\r\n"
        head += f"Authorization: Bearer {token}\r\n" if token else ""
        head += "Content-Type: application/json\r\n" if content else ""
        head += f"Idempotency-Key: {secrets.token_hex(8)}\r\n" if method == "POST" else ""
        head += "Prefer: wait=10\r\n" if wait else ""
        response = await self._repeat(head.encode() + b"\r\n" + content)
        if response.code == "TOKEN_INVALID" and self.crowd.is_restored:
            return await self.call(method, path, await self.crowd.renewals[token](self), body, expect, wait)
        assert response.status in expect or response.code in expect, f"{method} {path} {body}: {response}"
        self.crowd.responses[response.code or "ok"] += 1
        return response

    async def _repeat(self, request):
        deadline = time.monotonic() + REQUEST_SECONDS
        while time.monotonic() < deadline:
            try:
                if not self.socket or self.socket.transport.is_closing():
                    node = self.crowd.nodes[self.node % len(self.crowd.nodes)]
                    _, self.socket = await asyncio.get_running_loop().create_connection(Socket, node.host, node.port)
                status, has_retry_after, body = await self.socket.send(request)
            except OSError:
                self.close()
                self.node += 1
                continue
            response = Response(status, body)
            if status not in (429, 503) and response.code != "IDEMPOTENCY_KEY_IN_USE":
                return response
            assert has_retry_after or status == 409, f"no Retry-After: {response}"
            self.crowd.responses["repeated"] += 1
            await asyncio.sleep(0.1)
        raise AssertionError(f"no final response within {REQUEST_SECONDS} s: {request[:200]}")


class Crowd:
    def __init__(self, nodes, connections):
        self.nodes = nodes
        self.connections = connections
        self.responses = collections.Counter()
        self.renewals = {}  # by token: how its owner gets another
        self.is_restored = False  # which ends all tokens

    def run(self, people, act, midway=None):
        """Awaits `act(connection, person)` for everybody, in order. `midway` is called when half of them have begun."""
        people = list(people)
        queue = iter(enumerate(people))

        async def serve(number):
            connection = Connection(self, number)
            try:
                for index, person in queue:
                    if midway and index == len(people) // 2:
                        midway()
                    await act(connection, person)
            finally:
                connection.close()

        async def everybody():
            await asyncio.gather(*map(serve, range(min(self.connections, len(people)))))
        asyncio.run(everybody())


class Buyer:
    """One person's tokens, and the booking that the API last showed."""

    def __init__(self, event, user, code=None):
        self.event = event
        self.user = user
        self.code = code
        self.path = f"/api/v1/events/{event}"
        self.number = 0
        self.token = None
        self.admission = None
        self.booking = None

    @property
    def booking_path(self):
        return f"/api/v1/reservations/{self.booking['reservationId']}"

    async def join(self, http, key):
        """False if the event is sold out."""
        body = {"userId": self.user, **({"accessCode": self.code} if self.code else {})}
        response = await http.call("POST", self.path + "/queue", key, body, (200, 202, "SOLD_OUT"))
        self.token, self.number = response.json.get("token"), response.json.get("ticketNumber")

        async def renew(http):
            await self.join(http, key)
            return self.token
        http.crowd.renewals[self.token] = renew
        return not response.code

    async def claim(self, http, gives_up=lambda: False):
        """Waits for the turn. False if `gives_up` becomes true first."""
        deadline = time.monotonic() + REQUEST_SECONDS
        while (response := await http.call("POST", self.path + "/queue/admission", self.token, {}, (200, 202))).status == 202:
            if gives_up():
                return False
            assert time.monotonic() < deadline, f"{self.user} is not admitted: {response}"
            await asyncio.sleep(0.1)
        self.admission = response.json["admissionToken"]

        async def renew(http):
            await self.claim(http)
            return self.admission
        http.crowd.renewals[self.admission] = renew
        return True

    async def hold(self, http, body, *refusals):
        return await http.call("POST", self.path + "/holds", self.admission, body, (201, *refusals))

    async def pay(self, http, hold, body):
        self.booking = (await http.call("POST", f"{self.path}/holds/{hold}/payment", self.admission, body, wait=True)).json
        while self.booking["state"] == "PAYING":
            await asyncio.sleep(0.1)
            self.booking = (await http.call("GET", self.booking_path, self.token)).json
        assert self.booking["state"] == "CONFIRMED", self.booking

    async def leave(self, http):
        await http.call("POST", self.path + "/queue/complete", self.admission, {})
