"""The continuous backup: its CPU cost, what a lost disk loses, and how long a restore takes."""
import argparse
import contextlib
import datetime
import pathlib
import re
import statistics
import tempfile
import time

from backups import Destination, Minio, await_copied, destroy
from programs import Node, Provider


@contextlib.contextmanager
def running(arguments, is_backed_up=True):
    with tempfile.TemporaryDirectory(prefix="sluice-bench-") as name, contextlib.ExitStack() as stack:
        def started(program):
            stack.callback(program.end)
            return program.start()
        folder = pathlib.Path(name)
        backup = Destination(folder, *((started(Minio(folder)).url + "/backups", Minio.LOGIN) if arguments.bucket else ()))
        node = started(Node(folder, started(Provider(folder)).port, "--reconcile-every", "1h", *(backup.options if is_backed_up else ())))
        if is_backed_up:
            await_copied(node)
        yield node, backup


def sold_on(node):
    return sum(node.stats(event["id"])["confirmed"] for event in node.client().get("/api/v1/events").json["events"])


def begin_purchases(node, seconds, *more):
    return node.bench("journey", "-s", seconds, "--warm-up", 0, *more)


def purchase(node, seconds, *more):
    """Returns the node's total."""
    client = begin_purchases(node, seconds, *more)
    output = client.communicate()
    assert client.returncode == 0, output
    return sold_on(node)


def cpu(arguments):
    costs, rates = {False: [], True: []}, []
    for _ in range(arguments.rounds):
        for is_backed_up, measured in costs.items():
            with running(arguments, is_backed_up) as (node, _):
                before = node.cpu_seconds()
                sold = purchase(node, 8, "-r", 1000)
                measured.append((node.cpu_seconds() - before) / sold * 1e6)
                rates.append(sold / 8)
    without, with_backup = map(statistics.median, costs.values())
    print(f"CPU per purchase, at {min(rates):.0f} or more a second: {without:.0f} us without a backup, {with_backup:.0f} us with one, "
          f"ratio {with_backup / without:.3f}")


def loss(arguments):
    losses = []
    for round in range(arguments.rounds):
        with running(arguments) as (node, backup):
            client = begin_purchases(node, 10, "-r", 1000)
            time.sleep(4 + round / arguments.rounds)
            lost_at = time.time()
            destroy(node)
            client.kill()
            client.communicate()
            losses.append(lost_at - datetime.datetime.fromisoformat(re.search(r"reached +(\S+)", backup.verify())[1]).timestamp())
    print(f"lost at 1000 purchases a second: median {statistics.median(losses):.2f} s, at most {max(losses):.2f} s")


def restore(arguments):
    with running(arguments) as (node, backup):
        began = time.monotonic()
        while (sold := purchase(node, 15)) < arguments.bookings:
            pass
        selling = time.monotonic() - began
        await_copied(node)
        uploaded = node.metric("sluice_backup_uploaded_bytes_total")
        destroy(node)
        began = time.monotonic()
        entries = re.search(r"entries=(\d+)", backup.restore(node))[1]
        restored = time.monotonic() - began
        node.start(wait=False).wait_ready(600)
        print(f"{sold} bookings: sold in {selling:.0f} s, {uploaded / 1e6:.0f} MB uploaded; restored in {restored:.0f} s, with {entries} "
              f"entries after the base backup; ready after {time.monotonic() - began:.0f} s")
        assert sold == sold_on(node)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    measurements = {measure.__name__: measure for measure in (cpu, loss, restore)}
    parser.add_argument("measurement", choices=measurements)
    parser.add_argument("--bucket", action="store_true", help="back up to MinIO on this machine instead of a folder")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--bookings", type=int, default=1_000_000)
    parsed = parser.parse_args()
    measurements[parsed.measurement](parsed)
