"""What one node has confirmed holds on the others at once. Nothing here waits or retries."""
import itertools

from cluster import ClusterCase
from harness import Customer, definition, main


class Confirmed(ClusterCase):
    def pairs(self):
        return enumerate(list(itertools.product(self.cluster.nodes, repeat=2)) * 2)

    def test_api_keys(self):
        for number, (writer, reader) in self.pairs():
            client = reader.client(writer.admin("POST", "/keys", {"name": f"key-{number}", "role": "viewer"})["key"])
            self.assertEqual(client.get("/admin/v1/cluster").status, 200)
            writer.admin("DELETE", f"/keys/key-{number}")
            self.assertEqual(client.get("/admin/v1/cluster").status, 401)

    def test_signing_keys(self):
        for _, (writer, reader) in self.pairs():
            client = reader.client()
            before = client.get("/.well-known/jwks.json").json
            writer.renew_keys()
            self.assertNotEqual(client.get("/.well-known/jwks.json").json, before)

    def test_events_and_their_bookings(self):
        for number, (writer, reader) in self.pairs():
            event = f"show-{number}"
            writer.put_event(definition(event))
            buyer = Customer(reader, event).enter()
            booking = buyer.buy("A-1-1")["reservationId"]
            self.assertEqual(writer.stats(event)["confirmed"], 1)
            self.assertIn(booking, writer.client().post("/api/v1/me/bookings", {"tokens": [buyer.token]}).body.decode())


if __name__ == "__main__":
    main()
