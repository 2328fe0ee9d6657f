import { createPrivateKey, createPublicKey, generateKeyPairSync } from 'node:crypto';

/** Read back from PEM: Node.js 20 can deadlock if it collects garbage while it exports a key that it generated. */
export function keyPair(type: 'ed25519' | 'rsa', modulusLength = 2048) {
  const publicKeyEncoding = { type: 'spki', format: 'pem' } as const;
  const privateKeyEncoding = { type: 'pkcs8', format: 'pem' } as const;
  const pem =
    type === 'rsa'
      ? generateKeyPairSync(type, { modulusLength, publicKeyEncoding, privateKeyEncoding })
      : generateKeyPairSync(type, { publicKeyEncoding, privateKeyEncoding });
  return { publicKey: createPublicKey(pem.publicKey), privateKey: createPrivateKey(pem.privateKey) };
}
