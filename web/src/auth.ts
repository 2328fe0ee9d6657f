// Signing in: the OIDC code flow with PKCE, or a given token when no provider is configured. Tokens stay in this tab's sessionStorage.
import { UserManager, type User } from 'oidc-client-ts';

type Settings = { issuer: string; clientId: string; scope: string; parameters: string };

const TOKEN_KEY = 'evidenced:token';
const LOOPBACK = ['127.0.0.1', 'localhost', '[::1]'];
export const consoleUrl = location.origin + location.pathname;

let provider: UserManager | null = null;
let renewal: Promise<User | null> | null = null;

export const hasProvider = (): boolean => provider !== null;

/** Finishes a sign-in that the URL carries, and removes it from the address bar. Returns whether somebody is signed in. */
export async function resumeSession(): Promise<boolean> {
  if (!isSecureContext) throw new Error('The console must be served over HTTPS, except on localhost.');
  const settings = (await (await fetch('settings.json')).json()) as Settings;
  const [route, linkedToken] = location.hash.split('?token=');
  if (linkedToken) {
    history.replaceState(null, '', route);
    // Elsewhere, a link could sign somebody in to the sender's account unnoticed.
    if (LOOPBACK.includes(location.hostname) && !settings.clientId) sessionStorage.setItem(TOKEN_KEY, linkedToken);
  }
  if (!settings.clientId) return sessionStorage.getItem(TOKEN_KEY) !== null;

  provider = new UserManager({
    authority: settings.issuer,
    client_id: settings.clientId,
    scope: settings.scope,
    redirect_uri: consoleUrl,
    post_logout_redirect_uri: consoleUrl,
    automaticSilentRenew: false,
    extraQueryParams: Object.fromEntries(new URLSearchParams(settings.parameters)),
  });
  if (new URLSearchParams(location.search).has('state')) {
    const callback = location.href;
    history.replaceState(null, '', consoleUrl);
    history.replaceState(null, '', consoleUrl + String((await provider.signinRedirectCallback(callback)).state ?? ''));
  }
  return (await provider.getUser()) !== null;
}

export async function accessToken(renew: boolean): Promise<string> {
  let user = await provider?.getUser();
  if (provider && user?.refresh_token && (renew || user.expired)) {
    // A refresh token may be single-use, so concurrent requests share one renewal.
    user = await (renewal ??= provider.signinSilent().finally(() => {
      renewal = null;
    }));
  }
  const token = provider ? user?.access_token : sessionStorage.getItem(TOKEN_KEY);
  if (!token) throw new Error('You are signed out.');
  return token;
}

/** The name in the ID token. Access tokens often carry none. */
export const providerName = async (): Promise<string | undefined> => (await provider?.getUser())?.profile.name;

export function signInWithToken(token: string): void {
  sessionStorage.setItem(TOKEN_KEY, token.trim());
  location.reload();
}

export const signIn = (): Promise<void> => provider?.signinRedirect({ state: location.hash }) ?? signOut();

export async function signOut(): Promise<void> {
  sessionStorage.removeItem(TOKEN_KEY);
  if (await provider?.metadataService.getEndSessionEndpoint().catch(() => undefined))
    return provider?.signoutRedirect();
  await provider?.removeUser();
  location.reload();
}
