#!/usr/bin/env python3
"""Users join with the tokens of an identity provider. Node.js makes its keys, key set and signatures."""
import http.server
import json
import subprocess
import threading
import time

from harness import Case, definition, main

ISSUER = "https://login.example/campus"
ALGORITHMS = ["RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA"]
MAKE_TOKENS = """
const crypto = require('crypto');
const [algorithms, claims] = JSON.parse(process.argv[1]);
const generate = (type, options) => crypto.generateKeyPairSync(type, { ...options, publicKeyEncoding: { format: 'jwk' } });
const rsa = generate('rsa', { modulusLength: 2048 });
const text = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');
console.log(JSON.stringify(algorithms.map((alg) => {
  const bits = alg.slice(2);
  const pair = alg === 'EdDSA' ? generate('ed25519')
    : alg[0] === 'E' ? generate('ec', { namedCurve: 'P-' + bits.replace('512', '521') }) : rsa;
  const signed = text({ alg, kid: alg }) + '.' + text({ ...claims, sub: alg });
  const padding = alg[0] === 'P' ? { padding: crypto.constants.RSA_PKCS1_PSS_PADDING, saltLength: bits / 8 } : {};
  const signature = crypto.sign(alg === 'EdDSA' ? null : 'sha' + bits, Buffer.from(signed),
                                { key: pair.privateKey, dsaEncoding: 'ieee-p1363', ...padding });
  return { token: signed + '.' + signature.toString('base64url'),
           pem: crypto.createPublicKey({ key: pair.publicKey, format: 'jwk' }).export({ type: 'spki', format: 'pem' }),
           jwk: { ...pair.publicKey, kid: alg, alg, use: 'sig' } };
})));
"""


class KeySets(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        keys = self.server.sets.get(self.path)
        if keys is None:
            return self.send_error(404)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(keys).encode())

    def log_message(self, *_):
        pass


class IdentityProvider(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        claims = {"iss": ISSUER, "aud": "tickets", "exp": int(time.time()) + 3600}
        cls.made = json.loads(subprocess.check_output(["node", "-e", MAKE_TOKENS, json.dumps([ALGORITHMS, claims])]))
        cls.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), KeySets)
        cls.server.sets = {"/keys": {"keys": [key["jwk"] for key in cls.made]}, "/discovery": {"jwks_uri": ISSUER + "/keys"}}
        threading.Thread(target=cls.server.serve_forever, daemon=True).start()
        cls.addClassCleanup(cls.server.server_close)
        cls.addClassCleanup(cls.server.shutdown)
        cls.node = cls.make_node("--webhook-allow", "127.0.0.1").start()

    def put(self, event, path=None, host="127.0.0.1", **more):
        provider = {"issuer": ISSUER, "audience": "tickets", **more}
        if path:
            provider["jwksUrl"] = f"http://{host}:{self.server.server_port}{path}"
        self.node.put_event(definition(event, identity="signed", identityProvider=provider))
        return lambda token: self.node.client().post(f"/api/v1/events/{event}/queue", {}, X_User_Token=token)

    def test_tokens_of_every_algorithm_join(self):
        join = self.put("all", "/keys")
        for algorithm, key in zip(ALGORITHMS, self.made):
            with self.subTest(algorithm):
                self.assertIn(join(key["token"]).status, (200, 202))
                other_claims = self.made[0 if algorithm != "RS256" else 1]["token"].split(".")[1]
                head, _, signature = key["token"].split(".")
                self.assert_problem(join(f"{head}.{other_claims}.{signature}"), 401, "TOKEN_INVALID")

    def test_several_keys_in_the_file(self):
        join = self.put("listed", keys=[key["pem"] for key in self.made[-2:]])
        self.assertEqual([join(key["token"]).status < 300 for key in self.made[-3:]], [False, True, True])

    def test_keys_that_cannot_be_had_are_reported_with_the_cause(self):
        for event, path, host, cause in (("missing", "/none", "127.0.0.1", "404"), ("discovery", "/discovery", "127.0.0.1", "jwks_uri"),
                                         ("private", "/keys", "localhost", "--webhook-allow")):
            with self.subTest(event):
                refused = self.put(event, path, host)(self.made[0]["token"])
                self.assertIn(cause, self.assert_problem(refused, 503, "IDENTITY_PROVIDER_UNAVAILABLE")["detail"])
        self.assertIn("identity.keys-unavailable", self.node.log_text())


if __name__ == "__main__":
    main()
