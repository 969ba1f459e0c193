"""What the reports of a large event cost one node: reports_bench.py [BOOKINGS], each of four places (default: 25000)."""
import concurrent.futures
import os
import pathlib
import sys
import tempfile
import time

from harness import definition
from programs import Node, free_port

CLIENTS = 32


def cpu_seconds(pid):
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def book(node, numbers):
    client = node.client(node.key)
    for n in numbers:
        body = {"items": [{"area": "floor", "quantity": 4}], "payment": "cash", "name": f"손님 {n}", "email": f"guest{n}@example.org"}
        answer = client.post("/admin/v1/events/large/reservations", body, key=str(n))
        assert answer.status == 201, answer


def main():
    bookings = int(sys.argv[1]) if len(sys.argv) > 1 else 25_000
    with tempfile.TemporaryDirectory(prefix="sluice-bench-") as folder:
        node = Node(pathlib.Path(folder), free_port()).start()
        try:
            node.put_event(definition("large", rows=0, area=4 * bookings))
            with concurrent.futures.ThreadPoolExecutor(CLIENTS) as pool:
                list(pool.map(lambda first: book(node, range(first, bookings, CLIENTS)), range(CLIENTS)))
            pid = node.process.pid
            for n, (name, report) in enumerate((("first report, which builds the archive", "sales"), ("sales", "sales"), ("attendees", "attendees"))):
                file = pathlib.Path(folder) / f"{n}.csv"
                began, cpu, memory = time.monotonic(), cpu_seconds(pid), node.resident_kib()
                done = node.ctl("report", report, "large", "-o", file)
                assert done.returncode == 0, done
                rows = file.read_bytes().count(b"\n") - 1
                print(f"{name}: {rows} rows, {time.monotonic() - began:.2f} s, {cpu_seconds(pid) - cpu:.2f} s of the node's CPU, "
                      f"{(node.resident_kib() - memory) / 1024:+.0f} MiB")
        finally:
            node.kill()


if __name__ == "__main__":
    main()
