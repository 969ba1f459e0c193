"""What can stand between a node and its payment provider: a TLS front with a private CA, and a CONNECT proxy."""
import base64
import contextlib
import select
import socket
import ssl
import subprocess
import threading

HOST = "127.0.0.1"


def make_certificates(folder):
    """Writes ca.crt, and front.crt and front.key for HOST."""
    def request(name, *more):
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "30",
                        "-subj", f"/CN={name}", "-keyout", f"{name}.key", "-out", f"{name}.crt", *more],
                       cwd=folder, check=True, capture_output=True)
    request("ca")
    request("front", "-CA", "ca.crt", "-CAkey", "ca.key", "-addext", f"subjectAltName=IP:{HOST}", "-addext", "basicConstraints=CA:FALSE")


def relay(near, far):
    """Copies in both directions until one side closes."""
    while True:
        for source in select.select([near, far], [], [])[0]:
            data = source.recv(65536)
            if not data:
                return
            (far if source is near else near).sendall(data)


class Server:
    """Calls `serve` on a thread for each connection."""

    def __init__(self):
        self.listener = socket.create_server((HOST, 0))
        self.port = self.listener.getsockname()[1]
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self.run, args=(self.listener.accept()[0],), daemon=True).start()

    def run(self, connection):
        with connection, contextlib.suppress(OSError):
            self.serve(connection)

    def end(self):
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()


class TlsFront(Server):
    """Terminates TLS in front of a provider."""

    def __init__(self, provider, certificates):
        self.target = (provider.host, provider.port)
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(certificates / "front.crt", certificates / "front.key")
        self.handshakes = []
        super().__init__()
        self.url = f"https://{HOST}:{self.port}"

    def serve(self, connection):
        with self.context.wrap_socket(connection, server_side=True) as near, socket.create_connection(self.target) as far:
            self.handshakes.append(near.version())
            relay(near, far)


class ConnectProxy(Server):
    """Opens tunnels to one TLS front, for one login."""

    def __init__(self, front, login):
        self.front = front
        self.credential = "Proxy-Authorization: Basic " + base64.b64encode(login.encode()).decode()
        self.heads = []
        super().__init__()
        self.url = f"http://{HOST}:{self.port}"

    def serve(self, connection):
        head = b""
        while not head.endswith(b"\r\n\r\n"):
            data = connection.recv(4096)
            if not data:
                return
            head += data
        self.heads.append(head.decode())
        lines = head.decode().split("\r\n")
        if not lines[0].startswith(f"CONNECT {HOST}:{self.front.port} ") or self.credential not in lines:
            connection.sendall(b"HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n")
            return
        with socket.create_connection((HOST, self.front.port)) as far:
            connection.sendall(b"HTTP/1.1 200 Connection established\r\n\r\n")
            relay(connection, far)
