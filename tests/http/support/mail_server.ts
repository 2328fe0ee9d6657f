// A real SMTP server (aiosmtpd) on loopback, which requires TLS and a login.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

type Mail = { ehlo: string; to: string[]; headers: Record<string, string>; text: string };
export type MailServer = Awaited<ReturnType<typeof startMailServer>>;

const NEW_CERTIFICATE = 'req -x509 -newkey ed25519 -nodes -subj /CN=mail -addext subjectAltName=IP:127.0.0.1';

export async function startMailServer() {
  const directory = mkdtempSync(join(tmpdir(), 'evidenced-mail-'));
  const cert = join(directory, 'cert');
  const key = join(directory, 'key');
  const password = join(directory, 'password');
  execFileSync('openssl', [...NEW_CERTIFICATE.split(' '), '-out', cert, '-keyout', key], { stdio: 'ignore' });
  writeFileSync(password, 'secret\n');
  const server = spawn('/usr/bin/python3', ['tests/http/support/smtp.py', cert, key], {
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  const lines = createInterface({ input: server.stdout })[Symbol.asyncIterator]();
  const nextLine = async <T>(): Promise<T> =>
    JSON.parse((await lines.next()).value ?? assert.fail('no SMTP server: install python3-aiosmtpd'));
  const [starttlsPort, implicitPort] = await nextLine<number[]>();
  const untrusted = {
    'smtp-server': `127.0.0.1:${starttlsPort}`,
    'smtp-from': 'reviews@example.org',
    'smtp-user': 'sender',
    'smtp-password-file': password,
  };
  return {
    cert,
    /** A daemon's options, without and with the server's certificate. */
    untrusted,
    options: { ...untrusted, 'smtp-ca-file': cert },
    implicitTls: { 'smtp-server': `127.0.0.1:${implicitPort}`, 'smtp-tls': 'implicit' },
    received: nextLine<Mail>,
    stop() {
      server.kill();
      rmSync(directory, { recursive: true });
    },
  };
}
