"""The JavaScript client as a shop gets it: packed, and installed outside the checkout. The shop runs the manual's purchase."""
import json
import os
import pathlib
import re
import shutil
import subprocess

from cluster import ClusterCase
from harness import APPROVED, PROGRAMS, REPOSITORY, Program, definition, free_port, main, wait_for

MANUAL = (REPOSITORY / "docs/how-to/integrate/client.md").read_text()
INSTALL, PURCHASE = (re.search(rf"```{language}\n(.*?)```", MANUAL, re.S)[1] for language in ("sh", "js"))
PATH = f"{PROGRAMS.parent}/outside/node_modules/.bin:{os.environ['PATH']}:/usr/sbin"
TOOLS = {name: shutil.which(name, path=PATH) for name in ("node", "npm", "tsc", "nginx")}
SLOW_BANK, DECLINED = "4000000000000150", "4000000000009995"

# Buys all orders in a folder at once, also those that an earlier run has bought.
SHOP = """
import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { buy } from './buy.mjs';
const folder = process.argv[2];
const save = (order) => (writeFileSync('saving', JSON.stringify(order)), renameSync('saving', `${folder}/${order.id}`));
const orders = readdirSync(folder).map((name) => JSON.parse(readFileSync(`${folder}/${name}`)));
const decide = (order) => buy(order, save).catch((error) => (error.name === 'OutcomeUnknown' ? decide(order) : Promise.reject(error)));
await Promise.all(orders.map(async (order) => save(Object.assign(order, { result: await decide(order) }))));
"""
PRELUDE = """
import assert from 'node:assert/strict';
import { Sluice, verifyWebhook } from 'sluice-client';
const sluice = new Sluice(process.env.SLUICE_URL, { apiKey: process.env.SLUICE_KEY });
const enter = async (event, who) => sluice.visit(event, (await sluice.waitForTurn(event, (await sluice.join(event, who)).token)).admissionToken);
"""


class PackedClient(ClusterCase):
    TLS = False
    OPTIONS = ("--webhook-allow", "127.0.0.1")

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.shop = cls.make_folder("shop")
        source = cls.folder / "source"  # a copy, since packing writes into it
        shutil.copytree(REPOSITORY / "src/api/web/connection", source / "src/api/web/connection")
        key = cls.cluster.any().admin("POST", "/keys", {"name": "shop", "role": "caller"})["key"]
        cls.env = {**os.environ, "PATH": PATH, "SLUICE_SOURCE": str(source), "SLUICE_KEY": key, "SLUICE_URL": cls.start_nginx(), "npm_config_offline": "true",
                   "npm_config_audit": "false", "npm_config_update_notifier": "false", "npm_config_cache": str(cls.folder / "npm")}
        for name, text in (("package.json", '{"type": "module"}'), ("buy.mjs", PURCHASE), ("shop.mjs", SHOP)):
            (cls.shop / name).write_text(text)
        cls.run_in_shop("sh", "-ec", INSTALL)
        shutil.rmtree(source)

    @classmethod
    def launch(cls, name, *arguments, **options):
        program = Program(name, cls.folder / f"{name}.log")
        program.build = pathlib.Path(TOOLS[name]).parent
        cls.programs.append(program)
        program.launch(*arguments, **options)
        return program

    @classmethod
    def start_nginx(cls):
        folder, port = cls.make_folder("nginx"), free_port()
        paths = " ".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        servers = " ".join(f"server {node.host}:{node.port};" for node in cls.cluster.nodes)
        (folder / "nginx.conf").write_text(f"""daemon off; master_process off; {"user root;" * (os.geteuid() == 0)} pid nginx.pid; events {{}}
            http {{ access_log access.log; {paths} upstream nodes {{ {servers} }}
                    server {{ listen 127.0.0.1:{port}; location / {{ proxy_pass http://nodes; }} }} }}""")
        nginx = cls.launch("nginx", "-p", folder, "-c", folder / "nginx.conf", "-e", "stderr")
        wait_for((folder / "nginx.pid").exists, 20, nginx.log_text)
        return f"http://127.0.0.1:{port}"

    @classmethod
    def run_in_shop(cls, *command):
        done = subprocess.run(command, cwd=cls.shop, env=cls.env, capture_output=True, text=True, timeout=120)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def run_script(self, text):
        (self.shop / "script.mjs").write_text(PRELUDE + text)
        self.run_in_shop("node", "script.mjs")

    def add_order(self, number, card):
        token = self.provider.client().post("/v1/tokens", {"card": card}).json["token"]
        order = {"id": f"order-{number}", "event": "show", "userId": f"user-{number}", "seats": [f"A-1-{number}"], "cardToken": token}
        (self.make_folder("shop/orders") / order["id"]).write_text(json.dumps(order))

    def results(self):
        return {file.name: json.loads(file.read_text())["result"] for file in (self.shop / "orders").iterdir()}

    def test_the_manuals_purchase_charges_once_through_all_faults(self):
        self.assertLessEqual(len(PURCHASE.splitlines()), 20)
        self.cluster.put_event(definition("show", seats=12, identity="keyed", paymentWindowSeconds=300, admission={"maxActiveUsers": 6}))
        for number in range(1, 13):
            self.add_order(number, DECLINED if number == 12 else SLOW_BANK if number % 4 == 0 else APPROVED)

        def start_shop():
            return self.launch("node", "shop.mjs", "orders", cwd=self.shop, env=self.env)

        def charges():
            return {reference: payment["captures"] for reference, payment in self.provider.payments().items()
                    if payment["captures"] and reference not in of_other_tests}

        of_other_tests = set(self.provider.payments())
        self.provider.pause()
        shop = start_shop()
        wait_for(lambda: self.cluster.any().verify("show")["held"] == 6, 60, shop.log_text, 0.1)  # six pay, and six wait
        for node in self.cluster.nodes:
            node.kill()
        wait_for(lambda: re.search(r'/reservations\S* HTTP/1.1" 502', (self.folder / "nginx/access.log").read_text()), 60, "nginx answers 502")
        self.cluster.restart_all()
        self.assertTrue(shop.running, shop.log_text())
        shop.kill()
        shop = start_shop()
        self.provider.resume()
        wait_for(charges, 90, "the first charge")
        leader = self.cluster.leader_of_event("show")
        leader.kill()
        self.assertEqual(shop.process.wait(150), 0, shop.log_text())
        leader.start()

        results = self.results()
        self.run_in_shop("node", "shop.mjs", "orders")  # as if the shop had lost its results, after the visits have ended
        self.assertEqual(self.results(), results)
        self.assertEqual([order for order, result in results.items() if "booking" not in result], ["order-12"], results)
        self.assertEqual(charges(), {result["booking"]["reservationId"]: 1 for result in results.values() if "booking" in result})
        self.assertEqual(self.assert_adds_up(leader, "show")["confirmed"], 11)

    def test_the_manuals_purchase_goes_on_after_a_declined_card_and_ends_at_a_sell_out(self):
        self.cluster.put_event(definition("last", rows=1, seats=1, identity="keyed", limitPerUser=1, admission={"admitByStock": True}))
        cards = [self.provider.client().post("/v1/tokens", {"card": card}).json["token"] for card in (DECLINED, APPROVED, APPROVED)]
        self.run_script(f"const [declined, good, another] = {json.dumps(cards)};" + """
            import { buy } from './buy.mjs';
            const first = { id: '1', event: 'last', userId: 'ann', seats: ['A-1-1'], cardToken: declined };
            const attempt = (changes) => buy({ ...first, ...changes }, () => {});
            assert.ok((await buy(first, () => {})).failure);
            const late = attempt({ userId: 'bob', admissionToken: null });
            const { booking } = await attempt({ id: '2', cardToken: good });
            assert.equal((await attempt({ id: '2', cardToken: good })).booking.reservationId, booking.reservationId);
            assert.ok((await attempt({ id: '3', cardToken: another })).failure);
            assert.equal((await late).failure, 'SOLD_OUT');
        """)

    def test_a_repeated_purchase_does_not_pay_the_hold_of_a_later_order(self):
        self.cluster.put_event(definition("twice", area=9, identity="keyed", limitPerUser=1, keepActiveAfterBooking=True))
        self.run_script(f"const [declined, good] = {json.dumps([DECLINED, APPROVED])};" + """
            const visit = await enter('twice', { userId: 'ann' });
            const buy = (key, card) => visit.purchase({ area: 'floor', quantity: 1 }, { method: 'card', card }, { key });
            await buy('a', declined);
            const { reservationId, state } = await buy('b', good);
            assert.equal(state, 'CONFIRMED');
            await visit.call('DELETE', `api/v1/reservations/${reservationId}`, {});
            assert.equal((await buy('c', declined)).state, 'FAILED');
            assert.equal((await buy('b', good)).reservationId, reservationId);
        """)

    def test_an_anonymous_buyer_solves_a_challenge_and_books_in_steps(self):
        self.cluster.put_event(definition("free", price=0, identity="anonymous", challenge="at-join"))
        self.run_script("""
            const visit = await enter('free');
            await visit.release((await visit.hold({ seats: ['A-1-1'] })).holdId);
            const { holdId } = await visit.hold({ seats: ['A-1-1'] });
            assert.equal((await visit.extend(holdId)).holdId, holdId);
            const other = await enter('free');
            await assert.rejects(other.hold({ seats: ['A-1-1'] }), { name: 'Refusal', code: 'SEAT_NOT_AVAILABLE' });
            await other.complete();
            const booking = await visit.pay(holdId, { method: 'free' });
            assert.equal(booking.state, 'CONFIRMED');
            assert.equal((await visit.pay(holdId, { method: 'free' })).reservationId, booking.reservationId);
            const { token } = await sluice.join('free');
            await sluice.leave('free', token);
            await assert.rejects(sluice.waitForTurn('free', token), { name: 'Refusal' });""")

    def test_an_order_is_booked_changed_and_reported_by_webhook(self):
        self.cluster.put_event(definition("external", area=5, identity="keyed", payment="external"))
        port = free_port()
        added = self.cluster.any().ctl("webhook", "add", "shop", f"http://127.0.0.1:{port}/", "--type", "reservation.exchanged")
        self.run_script(f"const [port, secret] = [{port}, '{re.search('whsec_[A-Za-z0-9+/=]+', added.stdout)[0]}'];" + """
            import { once } from 'node:events';
            import { createServer } from 'node:http';
            import { buffer } from 'node:stream/consumers';
            const server = createServer().listen(port, '127.0.0.1');
            const delivered = once(server, 'request');
            const visit = await enter('external', { userId: '민지' });
            const { holdId } = await visit.hold({ items: [{ seat: 'A-1-1' }, { area: 'floor', quantity: 2 }] });
            const orders = sluice.orders('external');
            const { amount } = await orders.checkout(holdId);
            const { reservationId, items } = await orders.book(holdId, { orderId: 'o', amount });
            await orders.exchange(reservationId, { give: items.filter((item) => item.seat), take: [{ seat: 'A-1-2' }] });
            const refund = () => orders.refund(reservationId, { items: items.filter((item) => item.area) }, { key: 'refund-1' });
            assert.deepEqual([(await refund()).refundedAmount, (await refund()).refundedAmount], [10000, 10000]);
            const [request, response] = await delivered;
            assert.equal((await verifyWebhook(await buffer(request), request.headers, secret)).type, 'reservation.exchanged');
            response.writeHead(204, { Connection: 'close' }).end();
            server.close();""")

    def test_the_installed_package_has_types_and_the_projects_version(self):
        version = json.loads((self.shop / "node_modules/sluice-client/package.json").read_text())["version"]
        self.assertIn(version, self.run_in_shop(PROGRAMS / "sluiced", "--version").split())
        (self.shop / "typed.ts").write_text("""
            import { Sluice, type Reservation } from 'sluice-client';
            const sluice = new Sluice('https://tickets.example');
            const visit = sluice.visit('show', 'token');
            const booking: Reservation = await visit.purchase({ seats: ['A-1-1'] }, { method: 'free' });
            // @ts-expect-error
            booking.state === 'PAID';
            // @ts-expect-error
            await visit.pay('hold', { method: 'card' });
            // @ts-expect-error
            (await sluice.orders('show').checkout('hold')).price;""")
        self.run_in_shop("tsc", "--strict", "--noEmit", "--target", "es2022", "--module", "nodenext", "typed.ts")


if __name__ == "__main__":
    main(", ".join(f"{name} is not installed" for name, path in TOOLS.items() if not path))
