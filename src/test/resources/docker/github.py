"""python3 github.py SOCKET DIRECTORY: stands in for GitHub's API for `gh release create`, and keeps what it gets in DIRECTORY."""

import http.server
import json
import pathlib
import socketserver
import sys
import urllib.parse

KEPT = pathlib.Path(sys.argv[2])
RELEASE = {"id": 1, "url": "https://api.github.com/release", "upload_url": "https://uploads.github.com/assets{?name,label}"}


class GitHub(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def answer(self, status, body):
        text = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def do_HEAD(self):
        self.send_response(404)
        self.end_headers()

    def do_POST(self):
        url = urllib.parse.urlparse(self.path)
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if url.path == "/graphql":
            return self.answer(200, {"data": {"repository": {"ref": {"id": "tag"}}}})
        if url.path == "/assets":
            (KEPT / urllib.parse.parse_qs(url.query)["name"][0]).write_bytes(body)
        else:
            with (KEPT / "requests").open("a") as requests:
                print(self.command, url.path, body.decode().strip(), file=requests)
        self.answer(201, RELEASE)

    do_PATCH = do_POST


socketserver.ThreadingUnixStreamServer(sys.argv[1], GitHub).serve_forever()
