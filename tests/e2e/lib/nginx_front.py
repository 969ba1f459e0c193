"""nginx as cluster/samples/nginx.conf has it."""
import collections
import http.client
import re
import shutil
import ssl
import subprocess

from programs import PROGRAMS, Node, free_port, wait_for
from samples import SAMPLES

NGINX = shutil.which("nginx", path="/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin")
Request = collections.namedtuple("Request", "method target status cache")


class Front(Node):
    """nginx with the sample's file; only addresses and files are changed. It also logs requests, and listens in the clear for
    clients that know no TLS."""

    def __init__(self, folder, nodes):
        super().__init__(folder, None)
        self.tls_port, self.redirect_port = free_port(), free_port()
        self.config = folder / "nginx.conf"
        subprocess.run([str(PROGRAMS / "sluicectl"), "cluster", "certs", "--out", str(folder / "tls"), "front"], check=True,
                       capture_output=True)
        self.config.write_text(self.here((SAMPLES / "nginx.conf").read_text(), folder, nodes))

    def here(self, text, folder, nodes):
        def change(before, after):
            nonlocal text
            text, count = re.subn(before, str(after), text)
            assert count > 0, f"{before} is not in the sample"
        change(r"user www-data;", "user root;")
        change(r"/run/nginx\.pid", folder / "nginx.pid")
        change(r"/var/log/nginx/error\.log", folder / "error.log")
        change(r"/var/lib/nginx/sluice", folder / "cache")
        change(r"access_log off;", f"log_format brief '$request_method $request_uri $status $upstream_cache_status'; access_log {folder}/access.log brief;")
        change(r"/etc/nginx/sluice\.crt", folder / "tls/front.crt")
        change(r"/etc/nginx/sluice\.key", folder / "tls/front.key")
        change(r"listen 80;", f"listen 127.0.0.1:{self.redirect_port};")
        change(r"listen 443 ssl http2;", f"listen 127.0.0.1:{self.tls_port} ssl http2;\n    listen 127.0.0.1:{self.port};")
        for number, (host, port) in enumerate(nodes, 1):
            change(rf"10\.0\.0\.1{number}:8080", f"{host}:{port}")
        own = "".join(f"  {kind}_temp_path {folder}/{kind};\n" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        return text.replace("http {\n", "http {\n" + own, 1)

    def start(self, wait=True):
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(["setpriv", "--pdeathsig", "TERM", NGINX, "-c", self.config, "-p", self.config.parent, "-e",
                                             self.log, "-g", "daemon off;"], stdout=log, stderr=log)
        wait_for(lambda: not self.running or self.listens(), 20, "nginx listens")
        assert self.running, self.log_text()
        return self

    def listens(self):
        try:
            return self.client(timeout=2).get("/metrics").status == 404
        except OSError:
            return False

    def kill(self):
        self.process.terminate()  # its workers must not be left behind
        self.process.wait(20)

    def secure(self, timeout=20):
        context = ssl.create_default_context(cafile=self.config.parent / "tls/ca.crt")
        context.check_hostname = False
        return http.client.HTTPSConnection("127.0.0.1", self.tls_port, timeout=timeout, context=context)

    def requests(self):
        """Those that have ended. `cache` is "-" for one that did not use the cache."""
        return [Request(*line.split()) for line in (self.config.parent / "access.log").read_text().splitlines()]
