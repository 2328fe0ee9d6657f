// Signing in: by a cookie from a password or a link, by the OIDC code flow with PKCE, or with a given token. Tokens stay in this tab.
import { Client, SignIn, SignInRefused } from '@evidenced/client';
import { ErrorResponse, UserManager, type User } from 'oidc-client-ts';
import { setSignedOut } from './access';
import { bodyOf, Failure } from './project-api';
import { tabStore } from './storage';
import { fetchFromNewest } from './upgrade';

type Settings = {
  issuer: string;
  clientId: string;
  scope: string;
  parameters: string;
  links: boolean;
  mail: boolean;
  passwords: boolean;
  modelOrigins?: string;
};

const TOKEN_KEY = 'token';
const RENEWING_KEY = 'renewing';
const LOOPBACK = ['127.0.0.1', 'localhost', '[::1]'];
export const consoleUrl = location.origin + location.pathname;
export const baseUrl = new URL('..', consoleUrl).href;
export const links = new SignIn({ baseUrl });

let settings: Settings | null = null;
let provider: UserManager | null = null;
let renewal: Promise<User | null> | null = null;
/** The stored token may be another person's. If the reload is declined, waiting commands must not be sent with it. */
let isTokenReplaced = false;

const markSignedOut = () => setSignedOut(new Failure({ outcome: 'Unauthenticated' }));

// Tabs share the cookie, but each has its own token, which would go on working for the previous person.
const cookieChanges = new BroadcastChannel('evidenced:cookie');
cookieChanges.onmessage = () => {
  links.expireToken();
  if (!isSignedInByLink()) return;
  links.token(false).then(
    () => setSignedOut(null),
    // A TypeError is a lost connection.
    (error: unknown) => error instanceof TypeError || markSignedOut(),
  );
};

const signOuts = new BroadcastChannel('evidenced:sign-out');

/** Drops this tab's own token when `person` signs out in another tab. */
export function followSignOuts(person: string): void {
  signOuts.onmessage = async ({ data }: MessageEvent<string>) => {
    if (data !== person || isSignedInByLink()) return;
    tabStore.remove(TOKEN_KEY);
    await provider?.removeUser();
    markSignedOut();
  };
}

export const hasProvider = (): boolean => provider !== null;
export const hasLinks = (): boolean => settings?.links ?? false;
export const hasMail = (): boolean => settings?.mail ?? false;
export const modelOrigins = (): string[] => settings?.modelOrigins?.split(',').map((origin) => origin.trim()) ?? [];
export const hasPasswords = (): boolean => hasLinks() && (settings?.passwords ?? false);
export const isSignedInByLink = (): boolean => links.sessionId !== null;

/** For the calls that store nothing in the browser, and so need no person. */
export const plainClient = (token = accessToken): Client =>
  new Client({ baseUrl, token, person: '', own: tabStore, channel: null, fetch: fetchFromNewest });

/** Finishes a sign-in that the URL carries, and removes it from the address bar. Returns whether somebody is signed in. */
export async function resumeSession(response: Promise<Response>): Promise<boolean> {
  if (!isSecureContext) throw new Error('The console must be served over HTTPS, except on localhost.');
  settings = (await (await response).json()) as Settings;
  const [route, linkedToken] = location.hash.split('?token=');
  if (linkedToken) {
    history.replaceState(null, '', route);
    // Elsewhere, a link could sign somebody in to the sender's account unnoticed.
    if (LOOPBACK.includes(location.hostname) && !settings.clientId) tabStore.set(TOKEN_KEY, linkedToken);
  }
  if (settings.clientId ? await resumeAtProvider(settings) : tabStore.get(TOKEN_KEY) !== null) return true;
  if (!settings.links) return false;
  return links.token(false).then(
    () => true,
    (error: unknown) => {
      if (error instanceof SignInRefused && error.problem.outcome === 'Unauthenticated') return false;
      throw error;
    },
  );
}

async function resumeAtProvider({ issuer, clientId, scope, parameters }: Settings): Promise<boolean> {
  provider = new UserManager({
    authority: issuer,
    client_id: clientId,
    scope,
    redirect_uri: consoleUrl,
    post_logout_redirect_uri: consoleUrl,
    automaticSilentRenew: false,
    extraQueryParams: Object.fromEntries(new URLSearchParams(parameters)),
  });
  const wasRenewing = tabStore.get(RENEWING_KEY) !== null;
  tabStore.remove(RENEWING_KEY);
  if (new URLSearchParams(location.search).has('state')) {
    const callback = location.href;
    history.replaceState(null, '', consoleUrl);
    history.replaceState(null, '', consoleUrl + String((await provider.signinRedirectCallback(callback)).state ?? ''));
  } else if (wasRenewing && (await provider.getUser())) {
    // A reload cut a renewal off, which may have spent the refresh token. The provider's own session gives a new one.
    await provider.removeUser();
    await provider.signinRedirect({ state: location.hash, redirectMethod: 'replace' });
  }
  return (await provider.getUser()) !== null;
}

async function renewAt(manager: UserManager): Promise<User | null> {
  tabStore.set(RENEWING_KEY, '');
  try {
    const user = await manager.signinSilent();
    tabStore.remove(RENEWING_KEY);
    return user;
  } catch (error) {
    if (error instanceof ErrorResponse) tabStore.remove(RENEWING_KEY); // any other failure is a lost response
    throw error;
  } finally {
    renewal = null;
  }
}

export async function accessToken(renew: boolean): Promise<string> {
  if (isSignedInByLink()) return links.token(renew);
  let user = await provider?.getUser();
  // A refresh token may be single-use, so concurrent requests share one renewal.
  if (provider && user?.refresh_token && (renew || user.expired)) user = await (renewal ??= renewAt(provider));
  const token = provider ? user?.access_token : tabStore.get(TOKEN_KEY);
  if (!token || isTokenReplaced) throw new Error('You are signed out.');
  return token;
}

/** The name in the ID token. Access tokens often carry none. */
export const providerName = async (): Promise<string | undefined> => (await provider?.getUser())?.profile.name;

export function signInWithToken(token: string): void {
  isTokenReplaced = true;
  tabStore.set(TOKEN_KEY, token.trim());
  location.reload();
}

/** Opens `route` with the cookie that a link has just set, and takes the link out of the history. */
export async function continueWithCookie(route: string): Promise<void> {
  cookieChanges.postMessage(null);
  tabStore.remove(TOKEN_KEY);
  await provider?.removeUser();
  history.replaceState(null, '', route);
  location.reload();
}

export async function signIn(): Promise<void> {
  if (isSignedInByLink()) return location.reload();
  return provider?.signinRedirect({ state: location.hash }) ?? signOut();
}

/** Another tab may have ended the session already, or replaced it. */
async function endLinkSession(): Promise<void> {
  const current = new SignIn({ baseUrl });
  try {
    await current.token(false);
  } catch (error) {
    if (error instanceof SignInRefused) return;
    throw error;
  }
  bodyOf(await plainClient(current.token).account.endSession(current.sessionId!));
  cookieChanges.postMessage(null);
}

/** With `person`, her other tabs are signed out too. */
export async function signOut(person?: string): Promise<void> {
  tabStore.remove(TOKEN_KEY);
  if (hasLinks()) await endLinkSession();
  if (person) signOuts.postMessage(person);
  if (!isSignedInByLink() && (await provider?.metadataService.getEndSessionEndpoint().catch(() => undefined)))
    return provider?.signoutRedirect();
  await provider?.removeUser();
  location.reload();
}
