"""How long a returned place takes to pass a long waiting list, and how long a cancellation takes behind a long queue.

    tests/e2e/run waiting_list_bench [--skipped 99998] [--queue 200000]

Everybody on the list but the last two has booked a course at the same time of day, and keeps holding and releasing another one."""
import argparse
import asyncio
import pathlib
import random
import tempfile
import time

from harness import Node, Provider, definition, wait_for
from sales.crowd import Crowd

MONDAY = ["Mon 09:00-10:30"]


def area(name, capacity, **more):
    return {"id": name, "category": "seat", "capacity": capacity, **more}


def waiting_list(node, skipped):
    api, crowd, tokens, bookings = "/api/v1/events/term", Crowd([node], 64), {}, {}
    node.put_event(definition("term", rows=0, price=0, admission={"mode": "off", "activeTtlSeconds": 7200}, keepActiveAfterBooking=True, areas=[
        area("wanted", 2, waitingList=True, slots=MONDAY), area("fallback", skipped, slots=MONDAY), area("other", skipped)]))

    def people(*steps):
        async def act(connection, user):
            joined = await connection.call("POST", api + "/queue", body={"userId": user, "claim": True}, wait=True)
            tokens[user] = joined.json["admissionToken"]
            for path, name in steps:
                done = await connection.call("POST", api + path, tokens[user], {"area": name, "quantity": 1})
                bookings.setdefault(user, done.json.get("reservationId"))
        return act
    students = [f"student-{n}" for n in range(skipped)]
    crowd.run(["owner-1", "owner-2"], people(("/reservations", "wanted")))
    crowd.run(students, people(("/reservations", "fallback"), ("/waiting-list", "wanted")))
    for user in ("last-1", "last-2"):
        crowd.run([user], people(("/waiting-list", "wanted")))

    for turn in (1, 2):
        took = []

        async def act(connection, role):
            if role == "owner":
                await asyncio.sleep(1)
                began = time.monotonic()
                await connection.call("DELETE", "/api/v1/reservations/" + bookings[f"owner-{turn}"], tokens[f"owner-{turn}"])
                while (await connection.call("GET", api + "/waiting-list", tokens[f"last-{turn}"])).json["entries"][0]["state"] != "OFFERED":
                    assert time.monotonic() - began < 120, "no offer"
                    await asyncio.sleep(0.01)
                took.append(time.monotonic() - began)
            while not took:
                token = tokens[random.choice(students)]
                held = await connection.call("POST", api + "/holds", token, {"area": "other", "quantity": 1})
                await connection.call("DELETE", f"{api}/holds/{held.json['holdId']}", token)
        crowd.run(["owner"] + ["student"] * 4, act)
        print(f"returned place {turn} passes {skipped} skipped entries in {took[0]:.2f} s", flush=True)


def cancellation(node, queue):
    api, crowd = "/api/v1/events/concert", Crowd([node], 64)
    node.put_event(definition("concert", rows=0, price=0, admission={"maxActiveUsers": 1}, areas=[area("floor", 101)]))

    async def buy(connection, user):
        joined = await connection.call("POST", api + "/queue", body={"userId": user, "claim": True}, wait=True)
        await connection.call("POST", api + "/reservations", joined.json["admissionToken"], {"area": "floor", "quantity": 1})

    async def give_up(connection, user):
        joined = await connection.call("POST", api + "/queue", body={"userId": user})
        await connection.call("DELETE", api + "/queue", joined.json["token"])
    for n in range(100):
        crowd.run([f"buyer-{n}"], buy)
        crowd.run((f"fan-{n}-{i}" for i in range(queue // 100)), give_up)
    began = time.monotonic()
    node.admin("POST", "/events/concert/actions/cancel", {"reason": "storm"})
    wait_for(lambda: node.admin("GET", "/events/concert/stats")["sold"] == 0, 1200, "all bookings are cancelled", 0.01)
    print(f"100 bookings among {queue} people are cancelled in {time.monotonic() - began:.2f} s")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--skipped", type=int, default=99_998)
    parser.add_argument("--queue", type=int, default=200_000)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        provider = Provider(pathlib.Path(name))
        node = Node(pathlib.Path(name), provider.port)
        try:
            provider.start()
            waiting_list(node.start(), options.skipped)
            cancellation(node, options.queue)
        finally:
            node.end()
            provider.end()


if __name__ == "__main__":
    main()
