"""An S3 bucket with Object Lock, in memory. It checks the access key, but no signature."""
import base64
import hashlib
import http.server
import threading
import urllib.parse


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def listing(self, prefix):
        objects = dict(self.server.objects)
        names = {prefix + "".join(key[len(prefix):].partition("/")[:2]) for key in objects if key.startswith(prefix)}
        items = (f"<CommonPrefixes><Prefix>{n}</Prefix></CommonPrefixes>" if n.endswith("/") else
                 f"<Contents><Key>{n}</Key><Size>{len(objects[n])}</Size></Contents>" for n in names)
        return f"<ListBucketResult>{''.join(items)}</ListBucketResult>".encode()

    def result(self):
        """The status, and the body or an error code."""
        bucket, url = self.server, urllib.parse.urlsplit(self.path)
        key, body = url.path.removeprefix("/bucket/"), self.rfile.read(int(self.headers.get("Content-Length", 0)))
        kind = self.command if key else "LIST"
        if f"Credential={bucket.access_key}/" not in self.headers["Authorization"]:
            return 401, "Unauthorized"
        if refusal := bucket.refuse(kind):
            return refusal
        if kind == "LIST":
            return 200, self.listing(dict(urllib.parse.parse_qsl(url.query)).get("prefix", ""))
        if kind == "GET":
            return (404, "NoSuchKey") if (content := bucket.objects.get(key)) is None else (200, content)
        if kind == "DELETE":
            bucket.objects.pop(key, None)
        elif self.headers["Content-MD5"] == base64.b64encode(hashlib.md5(body).digest()).decode():
            bucket.objects[key] = body
        else:
            return 400, "InvalidRequest"
        return 200, b""

    def serve(self):
        status, body = self.result()
        body = body if status == 200 else f"<Error><Code>{body}</Code></Error>".encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_PUT = do_DELETE = serve


class MemoryBucket(http.server.ThreadingHTTPServer):
    """`refuse(kind)` may return a status and an error code."""
    request_queue_size = 128

    def __init__(self, host="127.0.0.1"):
        super().__init__((host, 0), Handler)
        self.objects, self.access_key, self.refuse = {}, "first", lambda kind: None
        self.url = f"http://{host}:{self.server_port}/bucket"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def end(self):
        self.shutdown()
        self.server_close()
