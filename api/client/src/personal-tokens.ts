// A signed-in person's tokens for scripts. `GET /v1/me/access` lists them.
import { attempt, type Fate, type Patience } from './attempts.js';
import type { Schemas } from './types.js';
import { pathOf, type Wire } from './wire.js';

export class PersonalTokens {
  readonly #wire: Wire;

  constructor(wire: Wire) {
    this.#wire = wire;
  }

  /** The body is a PersonalTokenReceipt. */
  create(request: Schemas['PersonalTokenRequest'], options: Patience = {}): Promise<Fate> {
    return attempt(this.#wire, { method: 'POST', path: '/v1/me/tokens', body: JSON.stringify(request) }, options);
  }

  /** `token` is its id. The body is an AccessView. */
  revoke(token: string, options: Patience = {}): Promise<Fate> {
    return attempt(this.#wire, { method: 'DELETE', path: pathOf('/v1/me/tokens/{token}', { token }) }, options);
  }
}
