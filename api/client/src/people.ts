// A person's name and erasure, which need no idempotency key, and invitations.
import { attempt, type Patience } from './attempts.js';
import type { Commands } from './commands.js';
import { randomUuid } from './environment.js';
import type { Schemas } from './types.js';
import { pathOf, type Wire } from './wire.js';

export class People {
  readonly #wire: Wire;
  readonly #commands: Commands;

  constructor(wire: Wire, commands: Commands) {
    this.#wire = wire;
    this.#commands = commands;
  }

  setName(name: string, options: Patience = {}): ReturnType<typeof attempt> {
    return attempt(this.#wire, { method: 'PUT', path: '/v1/me', body: JSON.stringify({ name }) }, options);
  }

  erase(investigator: string, options: Patience = {}): ReturnType<typeof attempt> {
    return attempt(this.#wire, { method: 'DELETE', path: pathOf('/v1/people/{investigator}', { investigator }) }, options);
  }

  /** The result includes the generated `secret`, which the service cannot show again. */
  async invite(project: string, terms: Omit<Schemas['InvitationRequest'], 'secret'>, options: Patience = {}) {
    const secret = randomUuid();
    return { ...await this.#commands.send('post', '/v1/projects/{project}/invitations', { path: { project }, body: { ...terms, secret } }, options), secret };
  }

  /** Leaves the invitation unused. The body is an `InvitationPreview`. */
  previewJoin(project: string, secret: string, options: Patience = {}): ReturnType<typeof attempt> {
    return attempt(this.#wire, { method: 'POST', path: pathOf('/v1/projects/{project}/join/preview', { project }), body: JSON.stringify({ secret }) }, options);
  }

  /** For a server administrator. `/v1/server/link-requests` lists the requests. */
  decideLink(project: string, invitation: string, decision: 'confirm' | 'decline', options: Patience = {}) {
    return this.#commands.send('post', `/v1/projects/{project}/invitations/{invitation}/${decision}`, { path: { project, invitation } }, options);
  }

  join(project: string, secret: string, { refuseNamesake, ...options }: Patience & { refuseNamesake?: boolean } = {}) {
    return this.#commands.send('post', '/v1/projects/{project}/join', { path: { project }, body: { secret, ...(refuseNamesake !== undefined && { refuseNamesake }) } }, options);
  }
}
