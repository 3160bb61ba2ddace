"""The downloads of the JDK and of Traefik, from a server on this machine that answers as their releases do, and the log shipper's build."""

import hashlib
import http.server
import io
import os
import pathlib
import ssl
import subprocess
import tarfile
import tempfile
import threading
import unittest

SCRIPTS = pathlib.Path(__file__).resolve().parent


def archive(files: dict[str, str]) -> bytes:
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w:gz") as tar:
        for name, text in files.items():
            entry = tarfile.TarInfo(name)
            entry.mode, entry.size = 0o755, len(text)
            tar.addfile(entry, io.BytesIO(text.encode()))
    return content.getvalue()


def jdk(version: str) -> bytes:
    """As much of a JDK as tells that it is one."""
    return archive({"jdk/release": f'JAVA_VERSION="{version}"\n', "jdk/bin/javac": "#!/bin/sh\n"})


class Releases(http.server.BaseHTTPRequestHandler):
    """What is asked for is a redirect to where the file lies."""

    def do_GET(self):
        server = self.server
        server.asked.append(self.path)
        if self.path == "/absent":
            self.send_error(404)
        elif self.path.endswith("_checksums.txt"):
            self.send_response(200)
            self.end_headers()
            self.wfile.write(server.checksums.encode())
        elif self.path != "/file":
            self.send_response(302)
            self.send_header("Location", "/file")
            self.end_headers()
        else:
            self.send_response(200)
            self.send_header("Content-Length", str(len(server.file)))
            self.end_headers()
            server.cuts -= 1
            self.wfile.write(server.file[: len(server.file) // 2] if server.cuts >= 0 else server.file)

    def log_message(self, *_):
        pass


class DownloadsTest(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)
        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Releases)
        self.server.file, self.server.asked, self.server.cuts = jdk("25.0.5"), [], 0
        self.addCleanup(self.server.server_close)
        self.addCleanup(self.server.shutdown)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def program(self, name: str, text: str):
        file = self.directory / "bin" / name
        file.parent.mkdir(exist_ok=True)
        file.write_text(f"#!/bin/sh\n{text}\n")
        file.chmod(0o755)

    def run_script(self, name: str, *words: str) -> subprocess.CompletedProcess:
        environment = {
            "PATH": f"{self.directory}/bin:/usr/bin:/bin",
            "OUTRIDER_CACHE": f"{self.directory}/cache",
            "CURL_HOME": str(self.directory),
        }
        return subprocess.run([SCRIPTS / name, *words], env=environment, capture_output=True, text=True, timeout=60)

    def fetch(self, path="/jdk.tar.gz", checksum=None) -> subprocess.CompletedProcess:
        url = f"http://127.0.0.1:{self.server.server_port}{path}"
        return self.run_script("jdk", url, checksum or hashlib.sha256(self.server.file).hexdigest())

    def files(self) -> list[str]:
        return sorted(file.name for file in (self.directory / "cache").iterdir())

    def assert_refused(self, done: subprocess.CompletedProcess, reason: str):
        self.assertEqual(done.returncode, 1)
        self.assertIn(reason, done.stderr)
        self.assertEqual(self.files(), ["jdk.lock"])

    def test_unpacks_what_the_redirect_leads_to_once(self):
        self.assertEqual(self.fetch().returncode, 0)
        self.assertTrue(os.access(self.directory / "cache/jdk/bin/javac", os.X_OK))
        self.assertEqual(self.files(), ["jdk", "jdk.lock"])

        again = self.fetch()
        self.assertEqual((again.returncode, again.stderr), (0, ""))
        self.assertEqual(self.server.asked, ["/jdk.tar.gz", "/file"])

    def test_refuses_a_file_with_another_checksum(self):
        self.assert_refused(self.fetch(checksum="0" * 64), "expected " + "0" * 64)

    def test_says_that_there_is_no_such_file(self):
        self.assert_refused(self.fetch("/absent"), "404")

    def test_refuses_a_jdk_that_is_too_old(self):
        self.server.file = jdk("21.0.1")
        self.assert_refused(self.fetch(), "no JDK 25")

    def test_tries_again_when_the_connection_is_cut(self):
        self.server.cuts = 1
        self.assertEqual(self.fetch().returncode, 0)

        self.assertEqual(self.files(), ["jdk", "jdk.lock"])

    def test_leaves_nothing_behind_when_the_connection_is_always_cut(self):
        self.server.cuts = 100
        self.assert_refused(self.fetch(), "cannot download")

    def test_asks_adoptium_for_the_archive_of_this_machine(self):
        self.answer_as_github()
        for machine, name in {"x86_64": "x64", "aarch64": "aarch64"}.items():
            with self.subTest(machine):
                self.program("uname", f"echo {machine}")
                done = self.run_script("jdk")

                expected = f"/adoptium/temurin25-binaries/releases/download/jdk-25.0.5%2B8/OpenJDK25U-jdk_{name}_linux_hotspot_25.0.5_8.tar.gz"
                self.assertEqual(self.server.asked[-2:], [expected, "/file"])
                self.assert_refused(done, "it is not the published file")

    def test_takes_the_traefik_whose_checksum_its_release_has(self):
        self.answer_as_github()
        self.program("uname", "echo aarch64")
        self.program("dpkg", "exit 127")
        self.server.file = archive({"LICENSE.md": "", "traefik": "#!/bin/sh\n"})
        line = "{}  traefik_v3.6.12_linux_{}.tar.gz\n"
        self.server.checksums = line.format("0" * 64, "arm64")
        self.assertEqual(self.run_script("traefik").returncode, 1)

        self.server.checksums = line.format("0" * 64, "amd64") + line.format(hashlib.sha256(self.server.file).hexdigest(), "arm64")
        self.assertEqual(self.run_script("traefik").returncode, 0)
        self.assertTrue(os.access(self.directory / "cache/traefik/3.6/traefik", os.X_OK))
        self.assertIn("/traefik/traefik/releases/download/v3.6.12/traefik_v3.6.12_linux_arm64.tar.gz", self.server.asked)

    def test_keeps_the_receiver_when_the_shipper_is_not_built_and_builds_each_once(self):
        install = f'for last; do :; done; name=${{last##*/}}; name=${{name%@*}}; echo "$name" >>{self.directory}/asked; '
        install += 'install -m 755 /dev/null "$GOBIN/$name"'
        self.program("go", install + '; [ "$name" != telegraf ]')
        done = self.run_script("log-shipper")
        self.assertEqual(done.returncode, 1)
        self.assertIn("cannot build github.com/influxdata/telegraf@", done.stderr)
        self.assertEqual(os.listdir(self.directory / "cache/log-shipper"), ["victoria-logs"])

        self.program("go", install)
        self.assertEqual([self.run_script("log-shipper").returncode for _ in range(2)], [0, 0])
        self.assertEqual((self.directory / "asked").read_text().split(), ["victoria-logs", "telegraf", "telegraf"])

    def answer_as_github(self):
        self.program("micromamba", "exit 1")
        key, certificate = self.directory / "key.pem", self.directory / "certificate.pem"
        command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=github.com"
        command += f" -addext subjectAltName=DNS:github.com -keyout {key} -out {certificate}"
        subprocess.run(command.split(), check=True, capture_output=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(certificate, key)
        self.server.socket = context.wrap_socket(self.server.socket, server_side=True)
        there = f'connect-to = "github.com:443:127.0.0.1:{self.server.server_port}"\ncacert = "{certificate}"\n'
        (self.directory / ".curlrc").write_text(there)


if __name__ == "__main__":
    unittest.main()
