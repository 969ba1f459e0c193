"""A site that signs its users' tokens."""
import base64
import json
import subprocess
import time


def openssl(*arguments, given=None):
    return subprocess.run(["openssl", *map(str, arguments)], check=True, capture_output=True, input=given).stdout


def encoded(part):
    return base64.urlsafe_b64encode(part if isinstance(part, bytes) else json.dumps(part).encode()).rstrip(b"=").decode()


class Portal:
    def __init__(self, folder):
        self.key = folder / "portal.pem"
        self.key.write_bytes(openssl("genpkey", "-algorithm", "RSA", "-pkeyopt", "rsa_keygen_bits:2048"))
        self.public_key = openssl("pkey", "-in", self.key, "-pubout").decode()

    def token(self, **claims):
        text = encoded({"alg": "RS256"}) + "." + encoded({"exp": int(time.time()) + 600, **claims})
        return text + "." + encoded(openssl("dgst", "-sha256", "-sign", self.key, given=text.encode()))
