"""The manual's recipe for WordPress, with Debian's WordPress behind the built-in gate."""
import getpass
import pathlib
import re
import secrets
import shutil
import subprocess
import urllib.parse

from gate_test import PLACES, OwnGate, Visitor
from harness import REPOSITORY, Case, Program, free_port, main, wait_for

MANUAL = (REPOSITORY / "docs/how-to/integrate/gate-exemptions.md").read_text()
RULES, PLUGIN = (re.search(rf"```{language}\n(.*?)```", MANUAL, re.S)[1] for language in ("text", "php"))
CONFIG = """<?php
define('DB_NAME', 'test'); define('DB_USER', 'root'); define('DB_PASSWORD', ''); define('DB_HOST', 'localhost:{socket}');
define('WP_HOME', '{url}'); define('WP_SITEURL', '{url}'); define('WP_HTTP_BLOCK_EXTERNAL', true); define('WP_CRON_LOCK_TIMEOUT', 1);
$table_prefix = 'wp_';
require_once ABSPATH . 'wp-settings.php';
"""
INSTALL = """define('WP_INSTALLING', true); function wp_mail() {} require 'wp-load.php'; require 'wp-admin/includes/upgrade.php';
add_filter('pre_http_request', fn() => new WP_Error()); wp_install('The shop', 'editor', 'editor@example.com', true, '', 'password');
wp_insert_user(['user_login' => 'customer', 'user_pass' => 'password', 'role' => 'subscriber']);"""
# Debian has no WooCommerce. This uses the hooks on which it takes forms and callbacks, and does a job in the background.
SHOP = """<?php
add_action('wp_loaded', fn() => isset($_REQUEST['add-to-cart']) && setcookie('cart', ($_COOKIE['cart'] ?? 0) + 1));
add_action('parse_request', function () {
    if (empty($_GET['wc-api'])) return;
    wp_schedule_single_event(time(), 'fulfil');
    die('received with cart ' . ($_COOKIE['cart'] ?? 'none'));
});
add_action('fulfil', fn() => touch(ABSPATH . 'fulfilled'));
"""
FORM = {"Content-Type": "application/x-www-form-urlencoded"}


class WordPress(Case):
    @classmethod
    def launch(cls, name, *arguments, **options):
        program = Program(name, cls.folder / f"{name}.log")
        program.build = pathlib.Path(shutil.which(name, path=PLACES)).parent
        cls.programs.append(program)
        program.launch(*arguments, **options)
        return program

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.node = cls.make_node("--trusted-proxy", "127.0.0.1").start()
        cls.node.put_event({"id": "shop", "name": "The shop", "startsAt": "2040-01-01T00:00Z", "timeZone": "UTC", "gate": "renewed"})
        cls.secret, site_secret, port = secrets.token_hex(16), secrets.token_hex(16), free_port()

        def with_secrets(text):
            return text.replace("STAFF_SECRET", cls.secret).replace("SITE_SECRET", site_secret)

        (cls.folder / "rules").write_text(with_secrets(RULES).replace("/=shop\n", ""))  # OwnGate has that rule
        cls.gate = OwnGate(cls.make_folder("gate"), port, cls.node.port, "--rules", str(cls.folder / "rules"))
        cls.programs.append(cls.gate)
        cls.gate.start()

        data, socket = cls.make_folder("database"), f"/tmp/sluice-{secrets.token_hex(8)}.sock"  # such a path has at most 107 bytes
        (data / "test").mkdir()
        database = cls.launch("mariadbd", "--no-defaults", f"--datadir={data}", f"--socket={socket}", f"--user={getpass.getuser()}",
                              "--skip-networking", "--skip-grant-tables", "--innodb-log-file-size=4M")
        cls.addClassCleanup(pathlib.Path(socket).unlink, missing_ok=True)
        cls.site = shutil.copytree("/usr/share/wordpress", cls.folder / "site", ignore_dangling_symlinks=True)
        (cls.site / "wp-config.php").write_text(CONFIG.format(socket=socket, url=f"http://127.0.0.1:{cls.gate.port}"))
        wait_for(pathlib.Path(socket).exists, 60, database.log_text)
        subprocess.run(["php", "-r", INSTALL], cwd=cls.site, check=True)
        plugins = cls.make_folder("site/wp-content/mu-plugins")
        (plugins / "sluice.php").write_text(with_secrets(PLUGIN))
        (plugins / "shop.php").write_text(SHOP)
        php = cls.launch("php", "-S", f"127.0.0.1:{port}", cwd=cls.site)
        wait_for(lambda: "started" in php.log_text(), 20, php.log_text)
        cls.node.act("shop", "pause")

    def open(self, visitor, path, form=None):
        answer = visitor.open(path, "POST", urllib.parse.urlencode(form).encode(), **FORM) if form else visitor.open(path)
        visitor.keep(answer)
        return answer

    def waits(self, visitor, path="/"):
        return (self.open(visitor, path).headers["Location"] or "").startswith("/line/")

    def sign_in(self, name):
        """Returns a browser that has signed in, and has neither a visit nor the pass of a link."""
        visitor = Visitor(self.gate)
        self.open(visitor, f"/line/pass/{self.secret}")
        self.open(visitor, "/wp-login.php", {"log": name, "pwd": "password"})
        answer = self.open(visitor, "/wp-admin/profile.php")
        self.assertEqual((answer.status, visitor.cookies.pop("__Host-sluice_pass")), (200, self.secret))
        return visitor, answer.body.decode()

    def test_staff_pass_while_they_are_signed_in_and_customers_do_not(self):
        editor, profile = self.sign_in("editor")
        self.assertFalse(self.waits(editor))
        self.open(editor, re.search(r"/wp-login\.php\?action=logout[^'\"]*", profile)[0].replace("&#038;", "&").replace("&amp;", "&"))
        self.assertTrue(self.waits(editor))
        self.assertTrue(self.waits(self.sign_in("customer")[0]))

    def test_a_callback_arrives_and_starts_a_job_but_opens_nothing(self):
        stranger = Visitor(self.gate)
        stranger.cookies["cart"] = "1"
        answer = self.open(stranger, "/?wc-api=wc_stripe", {"add-to-cart": "7"})
        self.assertEqual((answer.body, stranger.cookies), (b"received with cart none", {"cart": "1"}))
        for path in ("/?wc-api=wc_stripe", "/?wc-api=", "/wp-cron.php", "/wp-login.php", "/checkout/order-received/7/?key=a&add-to-cart=7"):
            self.assertTrue(self.waits(stranger, path), path)
        self.assertFalse(self.waits(stranger, "/checkout/order-received/7/?key=a"))
        self.assertEqual(self.open(stranger, "/checkout/order-received/7/?key=a", {"add-to-cart": "7"}).status, 403)
        self.assertEqual(self.open(stranger, "/?wc-api=wc_stripe&wc-api=", {"a": "b"}).status, 403)

        def has_run():  # WP-Cron begins with a request to the site
            self.open(stranger, "/?wc-api=wc_stripe", {"a": "b"})
            return (self.site / "fulfilled").exists()

        wait_for(has_run, 60, "WP-Cron has called the site through the gate", 0.5)


if __name__ == "__main__":
    main()
