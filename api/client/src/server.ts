// What a server administrator can do to an account and to the list of retractions, and loading a project. Read `/v1/server` and `/v1/server/people` with `client.reads`.
import { attempt, type Fate, type Patience } from './attempts.js';
import { pathOf, type Wire } from './wire.js';

const LOAD_MS = 60 * 60_000;

type LoadTerms = { dryRun?: boolean; keepMembers?: boolean; member?: string[] };

export class Server {
  readonly #wire: Wire;

  constructor(wire: Wire) {
    this.#wire = wire;
  }

  /** The body is a LinkReceipt. That of the other calls is a PersonView. */
  createRecoveryLink(investigator: string, options: Patience = {}): Promise<Fate> {
    return attempt(this.#wire, { method: 'POST', path: pathOf('/v1/server/people/{investigator}/recovery-links', { investigator }) }, options);
  }

  signOut(investigator: string, options: Patience = {}): Promise<Fate> {
    return attempt(this.#wire, { method: 'DELETE', path: pathOf('/v1/server/people/{investigator}/sessions', { investigator }) }, options);
  }

  setDisabled(investigator: string, disabled: boolean, options: Patience = {}): Promise<Fate> {
    const path = pathOf('/v1/server/people/{investigator}/disabled', { investigator });
    return attempt(this.#wire, { method: 'POST', path, body: JSON.stringify({ disabled }) }, options);
  }

  /** Load the Retraction Watch database. Repeating it is safe. The body is a RetractionLoadReceipt. */
  loadRetractions(file: Blob, { force, encoding, ...options }: Patience & { force?: boolean; encoding?: string } = {}): Promise<Fate> {
    const path = pathOf('/v1/server/retractions', {}, { force: force || undefined, encoding }), headers = { 'Content-Type': 'text/csv' };
    return attempt(this.#wire, { method: 'PUT', path, headers, body: file, attemptMs: LOAD_MS }, options);
  }

  /** Send one block of a project's dump. Repeating it is safe. The body is a LoadReceipt. */
  loadDumpBlock(project: string, block: Blob, { dryRun, keepMembers, member, ...options }: Patience & LoadTerms = {}): Promise<Fate> {
    const path = pathOf('/v1/operator/projects/{project}/dump-blocks', { project }, { dryRun, keepMembers, member });
    return attempt(this.#wire, { method: 'POST', path, headers: { 'Content-Type': 'application/octet-stream' }, body: block, attemptMs: LOAD_MS }, options);
  }

  setCreator(investigator: string, granted: boolean, options: Patience = {}): Promise<Fate> {
    const path = pathOf('/v1/server/people/{investigator}/creator', { investigator });
    return attempt(this.#wire, { method: 'POST', path, body: JSON.stringify({ granted }) }, options);
  }
}
