"""Measures the CPU time that the gate needs to relay large bodies, relative to nginx as a proxy with its default buffers, in
the same run, and its memory for an idle connection. Use an optimised build:

    tests/e2e/run gate_bench [--megabytes 30] [--rounds 10]
"""
import argparse
import http.server
import pathlib
import ssl
import tempfile
import threading

from gate_test import Nginx
from gate_transport_test import Gate, make_certificate
from harness import Node, free_port

PIECE = bytes(100_000)


class Bodies(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        _, kind, count = self.path.split("/")
        is_chunked = kind == "chunked"
        framing = b"Transfer-Encoding: chunked" if is_chunked else b"Content-Length: %d" % (int(count) * len(PIECE))
        self.wfile.write(b"HTTP/1.1 200 OK\r\n%s\r\n\r\n" % framing)
        piece = b"%x\r\n%s\r\n" % (len(PIECE), PIECE) if is_chunked else PIECE
        for _ in range(int(count)):
            self.wfile.write(piece)
        self.wfile.write(b"0\r\n\r\n" if is_chunked else b"")

    def do_POST(self):
        size = b"%d" % len(self.rfile.read(int(self.headers["Content-Length"])))
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(size), size))

    def log_message(self, *_):
        pass


class PlainNginx(Nginx):
    """Only a proxy, in one process, that writes no body to disk."""

    def __init__(self, folder, site, certificate):
        self.site, self.certificate = site, certificate
        super().__init__(folder, site, None)

    def here(self, _, folder):
        return "master_process off;\n" + super().here(f"""server {{
  listen 443 ssl;
  ssl_certificate /etc/nginx/shop.crt;
  ssl_certificate_key /etc/nginx/shop.key;
  client_max_body_size 0;
  proxy_http_version 1.1;
  proxy_request_buffering off;
  proxy_max_temp_file_size 0;
  location / {{ proxy_pass http://127.0.0.1:{self.site}; }}
  location /line/ {{ return 200; }}
}}""", folder)


def cpu_seconds(program):
    """Of all threads, to the nanosecond."""
    return sum(int(task.read_text().split()[0]) for task in pathlib.Path(f"/proc/{program.process.pid}/task").glob("*/schedstat")) / 1e9


def measure(proxy, tls, kind, pieces):
    client = proxy.client()
    client.tls = tls
    before = cpu_seconds(proxy)
    if kind == "upload":
        relayed = int(client.request("POST", "/upload", raw=PIECE * pieces).body)
    else:
        relayed = len(client.get(f"/{kind}/{pieces}").body)
    assert relayed == pieces * len(PIECE), relayed
    return cpu_seconds(proxy) - before


def idle_kib(gate, tls):
    """For each connection that has made one request."""
    clients = [gate.client() for _ in range(2000)]
    before = gate.resident_kib()
    for client in clients:
        client.tls = tls
        assert client.get("/download/0").status == 200
    return (gate.resident_kib() - before) / len(clients)


def compare(folder, site, certificate, options):
    tls = certificate and ssl.create_default_context(cafile=f"{certificate}.crt")
    tls_options = ("--tls-cert", f"{certificate}.crt", "--tls-key", f"{certificate}.key") if certificate else ()
    for name in ("gate", "nginx"):
        (folder / name).mkdir(parents=True)
    # The measured paths have no queue, so no node needs to run.
    gate = Gate(folder / "gate", f"http://127.0.0.1:{site}", [Node(folder, None)], "--lines", "/sale=shop", *tls_options)
    nginx = PlainNginx(folder / "nginx", site, certificate)
    try:
        gate.start()
        nginx.start()
        print(f"{'HTTPS' if tls else 'HTTP':5} idle      gate {idle_kib(gate, tls):7.1f} KiB a connection", flush=True)
        for kind in ("download", "chunked", "upload"):
            rounds = [[measure(proxy, tls, kind, options.megabytes * 10) for proxy in (gate, nginx)] for _ in range(options.rounds)]
            ours, theirs = (1000 * sum(times) / options.rounds for times in zip(*rounds))
            print(f"{'HTTPS' if tls else 'HTTP':5} {kind:8}  gate {ours:7.1f} ms  nginx {theirs:7.1f} ms  ratio {ours / theirs:5.2f}", flush=True)
    finally:
        gate.end()
        nginx.end()


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--megabytes", type=int, default=30)
    parser.add_argument("--rounds", type=int, default=10)
    options = parser.parse_args()
    site = http.server.ThreadingHTTPServer(("127.0.0.1", free_port()), Bodies)
    threading.Thread(target=site.serve_forever, daemon=True).start()
    print(f"CPU time per {options.megabytes} MB, mean of {options.rounds} rounds")
    with tempfile.TemporaryDirectory(prefix="sluice-gate-bench-") as name:
        folder = pathlib.Path(name)
        compare(folder / "plain", site.server_address[1], None, options)
        compare(folder / "secure", site.server_address[1], make_certificate(folder / "front", "IP:127.0.0.1"), options)


if __name__ == "__main__":
    main()
