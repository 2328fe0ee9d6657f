// Built-in sign-in, for a page at the service's own origin: a password or a link sets a cookie, and the cookie fetches tokens.
import { judge } from './attempts.js';
import type { AnyProblem, Schemas } from './types.js';
import { answerOf, pathOf, type WireOptions } from './wire.js';

const TIMEOUT_MS = 20_000;
const RENEW_EARLY_MS = 30_000;

/** The service refused. What may succeed on another try is a TypeError instead, as with `fetch`. */
export class SignInRefused extends Error {
  override readonly name = 'SignInRefused';

  constructor(readonly problem: AnyProblem) {
    super(problem.detail);
  }
}

export class SignIn {
  readonly #options: Pick<WireOptions, 'baseUrl' | 'fetch'>;
  #session: Schemas['TokenReceipt'] | null = null;
  #renewAt = 0;
  #renewal: Promise<string> | null = null;

  constructor(options: Pick<WireOptions, 'baseUrl' | 'fetch'>) {
    this.#options = options;
  }

  /** The session of the latest token; null before the first. */
  get sessionId(): string | null {
    return this.#session?.sessionId ?? null;
  }

  /** Whose account a link opens. Leaves the link unused. */
  preview(secret: string): Promise<Schemas['LinkPreview']> {
    return this.#post('/v1/sign-in/preview', { secret });
  }

  /** With a `retrySecret`, it can be called again after a lost response. */
  useLink(secret: string, device?: string, retrySecret?: string): Promise<Schemas['SignInReceipt']> {
    return this.#post('/v1/sign-in', { secret, device, retrySecret });
  }

  usePassword(signInName: string, password: string, device?: string): Promise<Schemas['SignInReceipt']> {
    return this.#post('/v1/sign-in/password', { signInName, password, device });
  }

  previewInvitation(project: string, secret: string): Promise<Schemas['InvitationPreview']> {
    return this.#post(pathOf('/v1/projects/{project}/sign-up/preview', { project }), { secret });
  }

  /** Accepts an invitation with a new account. With a `retrySecret`, calling it again gives the same account. */
  signUp(project: string, secret: string, device?: string, details: Omit<Schemas['SignUpRequest'], 'secret' | 'device'> = {}): Promise<Schemas['SignInReceipt']> {
    return this.#post(pathOf('/v1/projects/{project}/sign-up', { project }), { ...details, secret, device });
  }

  requestMail(address: string): Promise<Schemas['MailLinkReceipt']> {
    return this.#post('/v1/sign-in/mail', { address });
  }

  /** For the Client's `token` option. All tokens of one SignIn are for one person, although tabs share the cookie. */
  readonly token = async (renew: boolean): Promise<string> => {
    if (this.#session !== null && !renew && Date.now() < this.#renewAt) return this.#session.token;
    return this.#renewal ??= this.#renew().finally(() => { this.#renewal = null; });
  };

  /** Makes the next request fetch a new token, for example because another tab has signed out. */
  expireToken(): void {
    this.#renewAt = 0;
  }

  async #renew(): Promise<string> {
    const session = await this.#post<Schemas['TokenReceipt']>('/v1/sign-in/token');
    if (this.#session !== null && this.#session.investigatorId !== session.investigatorId)
      throw new Error('Another person has signed in on this browser.');
    this.#session = session;
    this.#renewAt = Date.now() + session.expiresInSeconds * 1000 - RENEW_EARLY_MS;
    return session.token;
  }

  /** Sent once, because a link works once. */
  async #post<T>(path: string, body?: object): Promise<T> {
    const send = this.#options.fetch ?? fetch;
    const answer = await send(this.#options.baseUrl.replace(/\/+$/, '') + path, {
      method: 'POST',
      referrerPolicy: 'same-origin', // under no-referrer, some browsers send `Origin: null`
      signal: AbortSignal.timeout(TIMEOUT_MS),
      ...(body === undefined ? {} : { headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) }),
    }).then(answerOf).catch((cause: unknown) => {
      throw new TypeError('The server did not respond. Check your connection and try again.', { cause });
    });
    const judged = judge(answer);
    if (judged.kind === 'success') return answer.json as T;
    if (judged.kind === 'refused') throw new SignInRefused(judged.problem);
    throw new TypeError(answer.problem?.detail ?? `The server sent an unexpected response (${answer.status}).`);
  }
}
