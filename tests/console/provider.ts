// A real OpenID provider on loopback. Its login page accepts any name, and "ada" may create projects.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import Provider from 'oidc-provider';
import { createMemoryAdapter } from 'oidc-provider/lib/adapters/memory_adapter.js';

const LOGOUT_BUTTON = '<button form="op.logoutForm" name="logout" value="yes">Yes, sign out</button>';

export class TestProvider {
  readonly #server = createServer((request, response) => this.#handle(request, response));
  readonly #adapter = createMemoryAdapter();
  #provider: any;
  #key: object = {};
  #redirect = 'http://127.0.0.1/app/';
  issuer = '';
  refreshes = 0;

  async start(): Promise<void> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    this.issuer = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
    this.rotateKey();
  }

  register(redirect: string): void {
    this.#redirect = redirect;
    this.#configure();
  }

  /** Withdraws the old key at once. Sessions and refresh tokens survive, in the adapter. */
  rotateKey(): void {
    this.#key = {
      ...generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' }),
      kid: randomUUID(),
    };
    this.#configure();
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  #configure(): void {
    this.#provider = new Provider(this.issuer, {
      adapter: this.#adapter,
      jwks: { keys: [this.#key] },
      cookies: { keys: ['test'] },
      clients: [
        {
          client_id: 'console',
          token_endpoint_auth_method: 'none',
          grant_types: ['authorization_code', 'refresh_token'],
          redirect_uris: [this.#redirect],
          post_logout_redirect_uris: [this.#redirect],
        },
      ],
      clientBasedCORS: () => true,
      issueRefreshToken: () => true,
      claims: { profile: ['name'], email: ['email'] },
      findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, name: sub }) }),
      extraTokenClaims: (_, token) => ({ roles: token.accountId === 'ada' ? ['evidenced:create-project'] : [] }),
      // The library's own pages load a web font.
      renderError: (context, error) => {
        context.body = error;
      },
      features: {
        devInteractions: { enabled: false },
        rpInitiatedLogout: {
          logoutSource: (context, form) => {
            context.body = `<body>${form}${LOGOUT_BUTTON}</body>`;
          },
        },
        resourceIndicators: {
          useGrantedResource: () => true,
          getResourceServerInfo: () => ({ scope: '', audience: 'evidenced', accessTokenFormat: 'jwt' }),
        },
      },
    });
    this.#provider.on('refresh_token.consumed', () => this.refreshes++);
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    const url = new URL(request.url!, this.issuer),
      accountId = url.searchParams.get('login');
    if (!url.pathname.startsWith('/interaction/')) return this.#provider.callback()(request, response);
    if (!accountId)
      return response
        .setHeader('Content-Type', 'text/html')
        .end('<form><input name="login" aria-label="Login"></form>');
    const grant = new this.#provider.Grant({ accountId, clientId: 'console' });
    grant.addOIDCScope('openid profile email');
    return this.#provider.interactionFinished(request, response, {
      login: { accountId },
      consent: { grantId: await grant.save() },
    });
  }
}
