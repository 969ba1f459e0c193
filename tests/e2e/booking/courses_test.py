#!/usr/bin/env python3
"""What students and a registrar get from an event with `wording: courses`: mail, plain pages, the catalogue and class lists."""
import csv
import io
import json
import re
import shutil
import subprocess
import zipfile

import identity_providers
from harness import Case, Customer, definition, main, wait_for
from hosted_provider import url_of
from identity_providers import IdentityProvider, Person
from portal import Portal
from programs import REPOSITORY
from readers import MailSink

UNPACK = """
  const { unpackCatalogue } = await import('data:text/javascript,' + encodeURIComponent(process.argv[1]));
  const { readFileSync } = await import('node:fs');
  console.log(JSON.stringify(unpackCatalogue(JSON.parse(readFileSync(0, 'utf8')))));"""


def term(event, **more):
    areas = [{"id": name.lower(), "name": name, "category": "seat", "capacity": 5, "slots": [slot]}
             for name, slot in (("Art", "Mon 09:00-10:15"), ("Biology", "Tue 09:00-10:15"))]
    return definition(event, rows=0, price=0, **{"areas": areas, "wording": "courses", **more})


class Campus(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.sink, cls.identity = MailSink(), IdentityProvider(cls.folder, "node")
        cls.programs += [cls.sink, cls.identity]
        cls.node = cls.make_node()
        cls.site = url_of(cls.node)
        cls.node.options = ("--webhook-allow", "127.0.0.1", "--public-url", cls.site, *cls.identity.flags())
        cls.identity.start(cls.site)
        cls.node.start().admin("POST", "/webhooks", {"name": "mail", "url": cls.sink.url, "sender": "registrar@example.edu"})

    def register(self, event, name, *areas, **contact):
        student = Customer(self.node, event, name)
        if "login" in self.node.client().get(student.base).json:
            person = Person(self.site)
            person.sign_in("node", name)
            student.token = person.call("POST", student.base + "/queue", {}).json["token"]
        else:
            student.join()
        student.claim()
        hold = student.try_hold({"items": [{"area": area} for area in areas]}).json["holdId"]
        student.booking = student.await_state(student.try_pay(hold, {"method": "free", **contact}).json["reservationId"], "CONFIRMED")["reservationId"]
        return student

    def mail_with(self, words):
        def found():
            return [text for mail in self.sink.mail if words in (text := mail.get_body(("plain",)).get_content().replace("\r", ""))]
        return wait_for(found, 20, f"a mail with {words}")[0]


class Courses(Campus):
    def test_class_lists_have_the_logins_claims_until_an_erasure(self):
        login = {"identity": "signed", "identityProvider": {"login": "node", "reportClaims": ["name", "groups"]}}
        self.node.put_event(term("listed", contact="optional", **login))
        self.register("listed", "minjun", "art", "biology", email="kim@example.org")
        self.register("listed", "seoyeon", "art")
        path = "/events/listed/reports/attendees?area=art"
        report = self.node.admin("GET", path)
        self.assertEqual([c["key"] for c in report["columns"]], ["area", "areaName", "userId", "name", "claim.groups", "email", "bookedAt"])
        self.assertEqual([[*row.values()][:-1] for row in report["rows"]],
                         [["art", "Art", "minjun", "minjun Lee", "students", "kim@example.org"],
                          ["art", "Art", "seoyeon", "seoyeon Lee", "students", "seoyeon@example.edu"]])
        staff = self.node.client(self.node.key)
        rows = [*csv.reader(staff.get(f"/admin/v1{path}&format=csv&lang=ko").body.decode("utf-8-sig").splitlines())]
        self.assertEqual(rows[0], ["과목 ID", "과목명", "학번", "이름", "groups", "이메일", "신청 일시"])
        workbook = zipfile.ZipFile(io.BytesIO(staff.get(f"/admin/v1{path}&format=xlsx").body))
        self.assertIn(b"seoyeon Lee", b"".join(map(workbook.read, workbook.namelist())))
        self.assertRegex(self.node.ctl("report", "attendees", "listed").stdout, r"art +Art +seoyeon +seoyeon Lee +students +\S* *\d{4}-")

        def found(text):
            customers = self.node.admin("POST", "/customers/search", {"query": text, "partial": True})["customers"]
            return [(customer["userId"], match["name"]) for customer in customers for match in customer["matches"]]
        self.assertEqual(found("yeon le"), [("seoyeon", "seoyeon Lee")])
        self.assertEqual(found("kim@"), [("minjun", "minjun Lee")])
        exported = self.node.admin("POST", "/customers/export", {"userId": "minjun"})["events"][0]
        claims = {"name": "minjun Lee", "groups": "students", "email": "minjun@example.edu"}
        self.assertEqual(exported["reservations"][0]["claims"], claims)
        self.assertEqual([entry["claims"] for entry in exported["history"] if entry["code"] == "contact.noted"], [claims])

        self.node.put_event(term("listed", contact="optional", wording="tickets", **login))
        row = self.node.admin("GET", path)["rows"][1]
        self.assertEqual((row["name"], row["claim.groups"], row["checkedIn"]), ("seoyeon Lee", "students", False))

        erasure = self.node.admin("POST", "/erasures", {"userId": "seoyeon"}, expect=(202,))["id"]
        wait_for(lambda: self.node.admin("GET", f"/erasures/{erasure}")["state"] == "FINISHED", 90, "the erasure", 0.5)
        self.assertEqual(found("yeon le"), [])
        self.assertEqual({"name", "claim.groups"} & self.node.admin("GET", path)["rows"][1].keys(), set())

    def test_saved_courses_with_room_for_everybody_are_registered_in_advance(self):
        event = term("cart", contact="optional", identity="signed", identityProvider={"login": "node"}, sale={"opensAt": "2031-04-01T09:00"},
                     buyerGroups=[{"id": "enrolled", "claim": "groups", "values": ["students"]}, {"id": "overload"}],
                     groups=[{"id": "science", "eligible": ["enrolled"]}])
        event["areas"][0]["capacity"] = 1
        event["areas"][1]["groups"] = ["science"]
        self.node.put_event(event)
        people = {}
        for name in ("minjun", "seoyeon"):
            person = people[name] = Person(self.site)
            person.sign_in("node", name)
            person.headers["Authorization"] = "Bearer " + person.call("POST", "/api/v1/events/cart/buyer-token", {}).json["token"]
            saved = person.call("PUT", "/api/v1/events/cart/selection", {"items": [{"area": "art"}, {"area": "biology"}]})
            self.assertEqual(saved.status, 204, saved)
            del person.headers["Authorization"]

        def report(name, *columns):
            return [tuple(row.get(column) for column in columns) for row in self.node.admin("GET", f"/events/cart/reports/{name}")["rows"]]

        def book(*options):
            return self.node.ctl("event", "book-selections", "cart", "--json", *options)
        self.assertEqual(report("demand", "area", "allowed", "oversubscribed"), [("art", 2, True), ("biology", 2, False)])
        preview = json.loads(book("--dry-run").stdout)
        self.assertEqual(report("attendees", "area"), [])
        self.assertEqual(json.loads(book("--expect", preview["expect"]).stdout)["booked"], 2)
        self.assertEqual(sorted(report("attendees", "area", "userId")), [("biology", "minjun"), ("biology", "seoyeon")])
        self.mail_with("Art [art]: more people want it than there are places")
        self.assertIn("PREVIEW_OUTDATED", (repeated := book("--expect", preview["expect"])).stdout + repeated.stderr)

        own = wait_for(lambda: (found := people["minjun"].holdings().get("cart")) and found["reservations"] and found, 10, "the booking")
        self.assertEqual([item["area"] for item in own["selection"]["items"]], ["art"])
        dropped = self.node.client(own["token"]).request("DELETE", f"/api/v1/reservations/{own['reservations'][0]['reservationId']}")
        self.assertLess(dropped.status, 300, dropped)
        self.assertEqual(json.loads(book("--yes").stdout)["buyers"], 0)
        event["areas"][0]["capacity"] = 2
        self.node.put_event(event)
        self.assertEqual(json.loads(book("--yes").stdout)["booked"], 2)
        self.assertEqual(sorted(report("attendees", "area", "userId")), [("art", "minjun"), ("art", "seoyeon"), ("biology", "seoyeon")])
        self.assertEqual(report("drops", "userId", "area", "cause"), [("minjun", "biology", "returned")])
        self.node.ctl("group", "grant", "cart", "overload", "minjun", "seoyeon")
        self.node.ctl("group", "revoke", "cart", "overload", "minjun")
        self.assertEqual(report("grants", "userId", "group"), [("seoyeon", "overload")])
        self.assertTrue(self.node.verify("cart")["ok"])

    def test_a_portals_students_are_mailed_about_courses_from_their_cart_unless_blocked(self):
        portal = Portal(self.folder)

        def save(event, name):
            http, base = self.node.client(), f"/api/v1/events/{event}"
            token = http.post(base + "/buyer-token", {}, **{"X-User-Token": portal.token(sub=name, email=f"{name}@example.edu")}).json["token"]
            self.assertEqual(self.node.client(token).request("PUT", base + "/selection", {"items": [{"area": "art"}]}).status, 204)

        def addresses(event):
            return {(row["area"], row["userId"], row.get("email")) for row in self.node.admin("GET", f"/events/{event}/reports/attendees")["rows"]}
        for event, claims, unreachable in (("claimed", ["email"], 0), ("unclaimed", ["name"], 1)):
            self.node.put_event(term(event, contact="optional", identity="signed",
                                     identityProvider={"keys": [portal.public_key], "reportClaims": claims}))
            save(event, "ann")
            save(event, f"{event}-expelled")
            self.assertEqual(self.node.ctl("edge", "block", f"user:{event}-expelled", "--for", "1h").returncode, 0)
            done = json.loads(self.node.ctl("event", "book-selections", event, "--json", "--yes").stdout)
            self.assertEqual((done["buyers"], done["booked"], done["withoutAddress"]), (1, 1, unreachable))
        self.assertEqual(addresses("claimed"), {("art", "ann", "ann@example.edu")})
        self.assertEqual(addresses("unclaimed"), {("art", "ann", None)})

        ann = Customer(self.node, "unclaimed", "ann")
        ann.token = ann.http.post(ann.base + "/queue", {}, **{"X-User-Token": portal.token(sub="ann")}).json["token"]
        ann.claim()
        ann.try_pay(ann.try_hold({"items": [{"area": "biology"}]}).json["holdId"], {"method": "free", "email": "home@example.org"})
        wait_for(lambda: addresses("unclaimed") == {(area, "ann", "home@example.org") for area in ("art", "biology")}, 10, "both have the address")

    def test_an_old_workbook_is_imported_and_its_errors_name_its_rows(self):
        table, workbook, made = (self.folder / name for name in ("old.csv", "it's old.xls", "old.yaml"))
        table.write_text('Code,Name,Capacity,Times\nA1,도예,20,"Mon 9:00-10:00\nTue 9:00-10:00"\nB1,천문학,60 (30),Wed 9:00-10:00\n')
        subprocess.run(["ssconvert", table, workbook], check=True, capture_output=True)
        command = "event", "import-areas", workbook, "--id", "old", "--catalogue", "-o", made
        refusal = self.node.ctl(*command).stderr
        self.assertIn("old.xls:3: has '60 (30)'", refusal)
        self.node.ctl(*command, "--rewrite", refusal.split("--rewrite '")[1].split("'")[0])
        self.assertRegex(made.read_text(), "(?s)도예.*Mon 09:00-10:00.*Tue 09:00-10:00.*천문학.*capacity: 60")

    def test_a_workbooks_codes_are_read_as_it_shows_them(self):
        sheet, workbook, made = (self.folder / name for name in ("codes.gnumeric", "codes.xlsx", "codes.yaml"))
        rows = [[(word, None) for word in ("Code", "Section", "Name", "Capacity")],
                [(101.1, "0.00"), (1, "000"), ("Topology", None), (1200, "#,##0")],
                [(110, "&quot;CS&quot;0000"), (2, "000"), ("Logic", None), (30, "0.0")]]
        cells = "".join(f'<Cell Row="{y}" Col="{x}" ValueType="{40 if style else 60}">{value}</Cell>'
                        for y, row in enumerate(rows, 2) for x, (value, style) in enumerate(row, 1))
        styles = "".join(f'<StyleRegion startCol="{x}" startRow="{y}" endCol="{x}" endRow="{y}"><Style Format="{style}"/></StyleRegion>'
                         for y, row in enumerate(rows, 2) for x, (_, style) in enumerate(row, 1) if style)
        book = f"<SheetNameIndex><SheetName>S</SheetName></SheetNameIndex><Sheets><Sheet><Name>S</Name><Styles>{styles}</Styles>"
        book += f"<Cells>{cells}</Cells></Sheet></Sheets>"
        sheet.write_text('<?xml version="1.0"?><gnm:Workbook xmlns:gnm="http://www.gnumeric.org/v10.dtd">'
                         + re.sub("</?", r"\g<0>gnm:", book) + "</gnm:Workbook>")
        subprocess.run(["ssconvert", sheet, workbook], check=True, capture_output=True)
        command = "event", "import-areas", workbook, "--id", "codes", "--catalogue", "-o"
        done = self.node.ctl(*command, self.folder / "plain.yaml")
        self.assertIn("line 4 shows '101.10', which was read as", done.stdout + done.stderr)
        self.node.ctl(*command, made, "--as-shown")
        self.assertRegex(made.read_text(), r"(?s)101.10-001.*capacity: 1200.*CS0110-002.*capacity: 30\b")

    def test_a_student_is_mailed_new_times_with_their_clash_and_a_link_to_their_courses(self):
        event = term("moved", contact="required")
        self.node.put_event(event)
        self.register("moved", "ann", "art", "biology", email="ann@example.org")
        self.mail_with("Courses:\n- Art · Mon 09:00-10:15\n- Biology · Tue 09:00-10:15\n")
        event["areas"][0]["slots"] = ["Tue 10:00-11:15"]
        self.node.put_event(event)
        self.assertIn("Clash: Art · Tue 10:00-11:15 / Biology · Tue 09:00-10:15", self.mail_with("Previous times: Mon 09:00-10:15"))
        self.node.client().post("/api/v1/me/link", {"email": "ann@example.org"})
        self.mail_with("swap or drop your courses")

    def test_the_plain_page_tells_when_ones_phase_begins(self):
        phases = [{"id": "first", "eligible": ["seniors"], "closesAt": "2031-02-01T17:00"},
                  {"id": "all", "name": "All years", "opensAt": "2031-02-03T09:00", "preQueueSeconds": 600}]
        settings = {"identity": "anonymous", "buyerGroups": [{"id": "seniors", "codes": ["SENIOR-31"]}]}
        self.node.put_event(term("phased", sale={"phases": phases}, **settings))
        self.node.put_event(term("barred", sale={"phases": phases[:1]}, **settings))

        def text(method, target):
            return re.sub(r"<[^>]*>", " ", Person(self.site).call(method, "/plain/" + target).body.decode())
        self.assertRegex(text("POST", "phased"), r"All years +The line opens.*8:50.*Registration opens.*9:00")
        self.assertRegex(text("POST", "phased?lang=ko"), r"수강신청 시작 +2031년 2월 3일 월요일 .*9:00")
        self.assertIn("None of the remaining registration periods", text("POST", "barred"))
        self.assertIn("To choose courses", text("GET", "phased"))

    def test_the_linked_catalogue_restores_the_description_and_outlasts_its_state(self):
        groups = [{"id": f"C{n}", "name": f'과목 "{n}", ]}}\\', "limitPerUser": 1} for n in range(40)]
        areas = [{"id": f"C{n % 40}-{n}", "name": groups[n % 40]["name"] + " A" * (n % 2), "category": "seat", "capacity": n + 1, "credits": 1.5,
                  "groups": [f"C{n % 40}", f"C{(n + 7) % 40}"][:n % 3], "slots": ["Mon/Wed 09:00-10:15", f"Fri {10 + n % 5}:00-16:00"][:n % 4]}
                 for n in range(120)]
        areas[1] |= {"id": "other", "name": "Other", "description": "Room 3", "reserved": [{"for": ["majors"], "places": 1}]}
        event = term("large", areas=areas, groups=groups, buyerGroups=[{"id": "majors", "codes": ["MAJOR-31"]}], name='Say "a", {b\\')
        self.node.put_event(event)
        http, path = self.node.client(), "/api/v1/events/large"
        linked = http.get(path + "?catalogue=linked").json
        tag = linked.pop("catalogue")
        self.assertEqual((linked["areas"], "groups" in linked), ([], False))
        decoder = (REPOSITORY / "src/api/web/buyer/client/packed_catalogue.js").read_text()
        unpacked = subprocess.run([shutil.which("node"), "--input-type=module", "-e", UNPACK, decoder], input=http.get(f"{path}/catalogue/{tag}").body,
                                  stdout=subprocess.PIPE, check=True).stdout
        self.assertEqual(linked | json.loads(unpacked), http.get(path).json)

        self.node.admin("POST", "/events/large/actions/pause", {})
        wait_for(lambda: http.get(path + "?catalogue=linked").json["phase"] == "PAUSED", 5, "the pause shows")
        self.assertEqual(http.get(path + "?catalogue=linked").json["catalogue"], tag)
        areas[0]["capacity"] = 9
        self.node.put_event(event)
        wait_for(lambda: http.get(path + "?catalogue=linked").json["catalogue"] != tag, 5, "the tag changes")
        self.assert_problem(http.get(f"{path}/catalogue/{tag}"), 404, "NOT_FOUND")
        self.node.put_event(term("small"))
        self.assertEqual(http.get("/api/v1/events/small?catalogue=linked").json, http.get("/api/v1/events/small").json)


class Offers(Campus):
    def test_an_offer_is_mailed_after_bookings_have_used_up_the_clients_and_the_addresses_mail(self):
        event = term("full", contact="required")
        event["areas"][0] |= {"capacity": 1, "waitingList": True}
        event["areas"][1]["capacity"] = 100
        self.node.put_event(event)
        holder = self.register("full", "holder", "art", email="holder@example.org")
        for number in range(62):
            ann = self.register("full", f"ann-{number}", "biology", email="ann@example.org")
        self.assertTrue(ann.http.get(f"/api/v1/reservations/{ann.booking}/tickets", ann.token).json["emailMuted"])
        self.assertEqual(ann.http.post(ann.base + "/waiting-list", {"area": "art", "email": "ann@example.org"}, ann.admission).status, 201)
        holder.http.delete(f"/api/v1/reservations/{holder.booking}", holder.token)
        self.assertIn("Art · Mon 09:00-10:15", self.mail_with("is held for you"))


if __name__ == "__main__":
    main(identity_providers.missing())
