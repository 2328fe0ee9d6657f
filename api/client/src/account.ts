// A signed-in person's password, sessions, links and sign-in address. None of these calls needs an idempotency key.
import { attempt, type Fate, type Patience } from './attempts.js';
import { randomUuid } from './environment.js';
import type { Schemas } from './types.js';
import { pathOf, type Wire } from './wire.js';

export class Account {
  readonly #wire: Wire;

  constructor(wire: Wire) {
    this.#wire = wire;
  }

  /** The body is a LinkReceipt. That of every other call here is an AccountView, as from `GET /v1/me/sign-in`. */
  createDeviceLink(options: Patience = {}): Promise<Fate> {
    return attempt(this.#wire, { method: 'POST', path: '/v1/me/sign-in/links' }, options);
  }

  revokeLinks(options: Patience = {}): Promise<Fate> {
    return attempt(this.#wire, { method: 'DELETE', path: '/v1/me/sign-in/links' }, options);
  }

  endSession(session: string, options: Patience = {}): Promise<Fate> {
    return attempt(this.#wire, { method: 'DELETE', path: pathOf('/v1/me/sign-in/sessions/{session}', { session }) }, options);
  }

  setPassword(request: Schemas['SetPasswordRequest'], options: Patience = {}): Promise<Fate> {
    const body = JSON.stringify({ retrySecret: randomUuid(), ...request });
    return attempt(this.#wire, { method: 'PUT', path: '/v1/me/sign-in/password', body }, options);
  }

  /** Mails a link whose secret goes to `confirmAddress`. */
  setAddress(address: string, options: Patience = {}): Promise<Fate> {
    return attempt(this.#wire, { method: 'PUT', path: '/v1/me/sign-in/address', body: JSON.stringify({ address }) }, options);
  }

  confirmAddress(secret: string, options: Patience = {}): Promise<Fate> {
    return attempt(this.#wire, { method: 'POST', path: '/v1/me/sign-in/address/confirm', body: JSON.stringify({ secret }) }, options);
  }

  removeAddress(options: Patience = {}): Promise<Fate> {
    return attempt(this.#wire, { method: 'DELETE', path: '/v1/me/sign-in/address' }, options);
  }
}
