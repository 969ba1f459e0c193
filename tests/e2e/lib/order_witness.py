"""Checks the order of a line from what everybody can read of it: its log, its signed statements, and a receipt. Shares no code with
the node or with sluicectl."""
import base64
import hashlib
import heapq
import hmac
import json
import subprocess
import tempfile


def decode(text):
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))


def sha(data):
    return hashlib.sha256(data).digest()


def root(entries):
    """The root of RFC 6962, by its definition."""
    if not entries:
        return sha(b"")
    if len(entries) == 1:
        return sha(b"\0" + entries[0])
    left = 1 << (len(entries) - 1).bit_length() - 1
    return sha(b"\1" + root(entries[:left]) + root(entries[left:]))


def mark_of(receipt, event):
    ticket, nonce, user = receipt.split(".")
    return int(ticket), hmac.digest(nonce.encode(), f"{event}/{ticket}/{decode(user).decode()}".encode(), "sha256")


def climb(entry, proof):
    """The root that a proof leads to."""
    sides, first, count = [], 0, proof["entries"]
    while count > 1:
        left = 1 << (count - 1).bit_length() - 1
        sides.append(proof["entry"] < first + left)
        first, count = (first, left) if sides[-1] else (first + left, count - left)
    digest = sha(b"\0" + entry)
    for beside, is_left in zip(map(bytes.fromhex, proof["path"]), reversed(sides), strict=True):
        digest = sha(b"\1" + (digest + beside if is_left else beside + digest))
    return digest


def content_of(statement, keys):
    """What it says, if a key of the cluster signed it."""
    head, body, signature = statement.split(".")
    key = next(k for k in keys["keys"] + keys.get("retiredKeys", []) if k["kid"] == json.loads(decode(head))["kid"])
    with tempfile.TemporaryDirectory() as folder:
        for name, data in (("key", bytes.fromhex("302a300506032b6570032100") + decode(key["x"])), ("text", f"{head}.{body}".encode()),
                           ("sig", decode(signature))):
            with open(f"{folder}/{name}", "wb") as file:
                file.write(data)
        subprocess.run(["openssl", "pkeyutl", "-verify", "-pubin", "-keyform", "DER", "-inkey", f"{folder}/key", "-rawin", "-in",
                        f"{folder}/text", "-sigfile", f"{folder}/sig"], check=True, capture_output=True)
    return json.loads(decode(body))


def read_log(client, event):
    """All of it, page by page."""
    lines, after = [], 0
    while after is not None:
        answer = client.get(f"/api/v1/events/{event}/order/log?after={after}")
        assert answer.status == 200, answer
        after = None
        for line in map(json.loads, filter(None, answer.body.decode().split("\n"))):
            if "next" in line:
                after = line["next"]
            else:
                lines.append(line)
    return lines


class Line:
    """The line as its log tells it."""

    def __init__(self, lines):
        self.marks, self.present, self.away, self.let_in = [], set(), set(), []
        self.first = {}  # by lane: who came when, the earliest first; also those who are no longer there
        self.overtaken = self.last = 0
        self.lane_of = {}
        self.statements = []
        self.draw = None
        for line in lines:
            self.take(line)

    def take(self, line):
        if "joined" in line:
            assert line["joined"] == self.last + 1, line
            self.last = line["joined"]
            self.marks.append(decode(line["mark"]))
            self.lane_of[self.last] = line.get("lane", 0)
            self.arrives(self.last)
        for ticket in line.get("letIn", ()):
            ahead = self.first[self.lane_of[ticket]]
            while ahead and ahead[0] not in self.present:
                heapq.heappop(ahead)
            self.overtaken += bool(ahead) and ahead[0] < ticket
            self.present.discard(ticket)
            self.let_in.append(ticket)
        for ticket in line.get("away", ()):
            self.present.discard(ticket)
            self.away.add(ticket)
        for ticket in line.get("back", ()):
            self.away.discard(ticket)
            self.arrives(ticket)
        if "ended" in line:
            self.present.discard(line["ended"])
            self.away.discard(line["ended"])
        if "drawn" in line:
            self.take_draw(line)
        if "statement" in line:
            self.statements.append((line["statement"], len(self.marks)))

    def arrives(self, ticket):
        self.present.add(ticket)
        heapq.heappush(self.first.setdefault(self.lane_of[ticket], []), ticket)

    def take_draw(self, line):
        def lot(ticket):
            taken_part = ticket <= line["lastEntrant"]
            return (not taken_part, hashlib.sha256(f"{line['seed']}:{ticket}".encode()).digest() if taken_part else ticket)
        assert line["drawn"] == sorted(self.present | self.away, key=lot), "places follow from the seed"
        self.draw = line
        anew = {former: self.last + i for i, former in enumerate(line["drawn"], 1)}
        self.lane_of.update({anew[former]: self.lane_of[former] for former in anew})
        before, self.present, self.away = self.present, set(), {anew[t] for t in self.away}
        for former in before:
            self.arrives(anew[former])
        self.last += len(line["drawn"])

    def check_statements(self, keys):
        """Each one holds for the order as it is told now. What the last one says."""
        said = None
        for statement, _ in self.statements:
            said = content_of(statement, keys)
            assert root(self.marks[:said["tickets"]]).hex() == said["root"], said
        return said
