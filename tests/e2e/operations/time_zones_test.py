"""A node whose system has lost some time zones, as after an upgrade of tzdata."""
import shutil

from harness import Case, definition, main, wait_for


class LostZones(Case):
    def test_events_keep_their_times_or_raise_a_finding(self):
        events = {name: definition(name, startsAt="2040-07-01T19:30", timeZone=zone)
                  for name, zone in (("alias", "US/Eastern"), ("renamed", "Asia/Calcutta"), ("lost", "Asia/Seoul"),
                                     ("merged", "America/Toronto"))}
        node = self.make_node()
        node.start()
        for event in events.values():
            node.put_event(event)
        wait_for(lambda: len(node.client().get("/api/v1/events").json["events"]) == len(events), what="the catalogue lists them")
        self.assertEqual(self.missing_zones(node), [])
        node.stop()

        for zone in ("America/New_York", "Asia/Kolkata", "tzdata.zi"):
            (self.folder / "zones" / zone).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(f"/usr/share/zoneinfo/{zone}", self.folder / "zones" / zone)
        database = self.folder / "zones" / "tzdata.zi"  # a later release makes a zone an alias
        database.write_text(database.read_text().replace("Z America/Toronto ", "Z America/Unused ") + "L America/New_York America/Toronto\n")
        node.prefix = ["env", f"TZDIR={self.folder / 'zones'}"]
        node.start()
        for name, time in (("alias", "July 1, 2040 at 7:30 PM (UTC-04:00)"), ("renamed", "7:30 pm (UTC+05:30)"), ("lost", "10:30 AM (UTC)")):
            self.assertIn(time, node.client().get(f"/plain/{name}").body.decode())
        self.assertEqual(self.missing_zones(node), ["Asia/Seoul"])
        self.assertFalse(node.put_event(events["alias"])["changed"])

    def missing_zones(self, node):
        return [f["subject"] for f in node.admin("GET", "/cluster")["findings"] if f["code"] == "TIME_ZONE_MISSING"]


if __name__ == "__main__":
    main()
