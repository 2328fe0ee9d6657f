// Signs bearer tokens as `evidencectl token` does, without a process for each.
import { createHash, generateKeyPairSync, sign } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

const encode = (value: object) => Buffer.from(JSON.stringify(value)).toString('base64url');

export class SigningKey {
  readonly #key = generateKeyPairSync('ed25519').privateKey;
  readonly #jwk = this.#key.export({ format: 'jwk' });
  /** The thumbprint of RFC 7638. */
  readonly #id = createHash('sha256')
    .update(JSON.stringify({ crv: 'Ed25519', kty: 'OKP', x: this.#jwk.x }))
    .digest('base64url');

  /** Writes key.json and jwks.json, as `evidencectl key new` does. */
  write(directory: string): void {
    const { d, ...rest } = this.#jwk;
    const publicKey = { ...rest, alg: 'EdDSA', use: 'sig', kid: this.#id };
    writeFileSync(join(directory, 'key.json'), JSON.stringify({ ...publicKey, d }), { mode: 0o600 });
    writeFileSync(join(directory, 'jwks.json'), JSON.stringify({ keys: [publicKey] }));
  }

  sign(claims: object): string {
    const signed = `${encode({ alg: 'EdDSA', typ: 'JWT', kid: this.#id })}.${encode(claims)}`;
    return `${signed}.${sign(null, Buffer.from(signed), this.#key).toString('base64url')}`;
  }
}
