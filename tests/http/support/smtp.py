"""smtp.py CERT KEY: an SMTP server on loopback that requires TLS and a login.

Prints its ports for STARTTLS and for implicit TLS, then each message.
"""
import asyncio
import email
import email.policy
import json
import ssl
import sys

from aiosmtpd.smtp import SMTP, AuthResult


class Printer:
    greylisted = {"grey@example.org"}

    async def handle_RCPT(self, _server, _session, envelope, address, _options):
        """An address such as 550@example.org is refused with that status."""
        if address[:3].isdigit():
            return f"{address[:3]} Refused"
        if address.startswith("unknown"):
            return f"550-5.1.1 <{address}>: no mailbox\r\n550 5.1.1 for {address.split('@')[0].upper()}."
        if address in self.greylisted:
            self.greylisted.remove(address)
            return "451 Try again later"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, _server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.strict)
        print(json.dumps({"ehlo": session.host_name, "to": envelope.rcpt_tos, "headers": dict(message), "text": message.get_content()}), flush=True)
        return "250 OK"


def authenticate(_server, _session, _envelope, _mechanism, login):
    return AuthResult(success=tuple(login) == (b"sender", b"secret"), handled=False)


async def main():
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(*sys.argv[1:])
    login = dict(hostname="localhost", auth_required=True, authenticator=authenticate)
    listen = asyncio.get_running_loop().create_server
    starttls = await listen(lambda: SMTP(Printer(), tls_context=tls, require_starttls=True, **login), "127.0.0.1", 0)
    # aiosmtpd does not know that this connection is encrypted.
    implicit = await listen(lambda: SMTP(Printer(), auth_require_tls=False, **login), "127.0.0.1", 0, ssl=tls)
    print(json.dumps([server.sockets[0].getsockname()[1] for server in (starttls, implicit)]), flush=True)
    await asyncio.to_thread(sys.stdin.read)


asyncio.run(main())
