"""aiosmtpd as hosted mail behaves: STARTTLS, a login, and XOAUTH2 among the ways to it. Prints what it is sent."""

import email
import ssl
import sys
import threading

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult


class Hosted:
    async def auth_XOAUTH2(self, server, arguments):
        print("was sent a token", flush=True)
        await server.challenge_auth('{"status":"400"}')
        return AuthResult(success=False, handled=False)

    async def handle_DATA(self, server, session, envelope):
        print(email.message_from_bytes(envelope.content).get_payload(decode=True), flush=True)
        return "250 OK"


def login(server, session, envelope, mechanism, given):
    return AuthResult(success=given.password == b"s3cret-of-mail", handled=False)


port, certificate, key = sys.argv[1:]
tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
tls.load_cert_chain(certificate, key)
Controller(Hosted(), "127.0.0.1", int(port), ready_timeout=60, tls_context=tls, authenticator=login, auth_required=True).start()
threading.Event().wait()
