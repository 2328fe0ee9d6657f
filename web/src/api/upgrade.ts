// What the server's responses say about an upgrade that is under way.

/** The level that the daemons of this console's release support. */
export const RELEASE_LEVEL = 10;

/** A balancer that takes turns then reaches a newer daemon. */
const MOST_TRIES = 12;
/** Without a random pause, two requests that take turns would each reach the same daemon every time. */
const LONGEST_PAUSE_MS = 150;
/** Reads that mean the same in both releases, and on which work in progress depends. */
const OF_ANY_RELEASE = /\/(me\/receipt|events|(operations|files)\/[\da-f-]{36})$/;
const NOT_SHOWN =
  'The server is being upgraded, and its older release cannot show this. Your saved work is kept. Reload the page.';
const NOT_SAVED =
  'The server is being upgraded, and its older release cannot save this. Nothing was changed. Try again in a moment.';

/** The highest that a response has shown. A store's level never falls. */
let storeLevel: number | undefined;
let hasOlderResponse = false;
export const upgradeListeners = new Set<() => void>();

/** Does the server refuse what is new in this release, because a daemon of the last one may still run? */
export const isUpgradePending = (): boolean => storeLevel !== undefined && storeLevel < RELEASE_LEVEL;

/** Has a request of this page failed because it reached only daemons of the last release? */
export const hasMetOlderRelease = (): boolean => hasOlderResponse;

/** A proxy's own response has no level. */
function noteLevel({ headers }: Response): void {
  if (headers.has('Store-Level')) storeLevel = Math.max(storeLevel ?? 0, Number(headers.get('Store-Level')));
}

const isOlder = ({ headers }: Response) =>
  isUpgradePending() && headers.has('X-Request-Id') && Number(headers.get('Supported-Level')) < RELEASE_LEVEL;

/** A page would crash on the members that such a response lacks, or show an error that has since been corrected. */
function isForDisplay(url: string, { method = 'GET' }: RequestInit): boolean {
  const { pathname } = new URL(url);
  return method === 'GET' ? !OF_ANY_RELEASE.test(pathname) : pathname.endsWith('/project-imports/preview');
}

/** A newer daemon might respond differently, and nothing was changed. */
const needsNewer = ({ status: code, url }: Response, request: RequestInit) =>
  code === 400 || code === 404 || code === 415 || (code === 200 && isForDisplay(url, request));

const discard = (response: Response) => void response.body?.cancel().catch(() => {});

/** The refusal that a page gets if no newer daemon was reached. */
async function explained(response: Response): Promise<Response> {
  if (response.ok) {
    discard(response);
    const problem = { outcome: 'OlderRelease', status: 503, detail: NOT_SHOWN, retryable: false };
    return new Response(JSON.stringify(problem), {
      status: 503,
      headers: { 'Content-Type': 'application/problem+json' },
    });
  }
  if (response.status !== 400 && response.status !== 415) return response;
  const problem = (await response
    .clone()
    .json()
    .catch(() => null)) as { pointer?: string; parameter?: string } | null;
  // The last release has no code for a member or parameter that it does not know, but it says which one it refuses.
  if (response.status === 400 && !problem?.pointer && (!problem?.parameter || problem.parameter === 'query'))
    return response;
  return new Response(JSON.stringify({ ...problem, cause: undefined, detail: NOT_SAVED }), {
    status: response.status,
    headers: response.headers,
  });
}

/** `fetch`, which asks again when a daemon of an older release responds. */
export async function fetchFromNewest(url: RequestInfo | URL, request: RequestInit = {}): Promise<Response> {
  for (let tries = 1; ; tries++) {
    const response = await fetch(url, request);
    noteLevel(response);
    if (!isOlder(response) || !needsNewer(response, request)) return response;
    if (tries === MOST_TRIES) {
      hasOlderResponse = true;
      upgradeListeners.forEach((listener) => listener());
      return explained(response);
    }
    discard(response);
    await new Promise((resolve) => setTimeout(resolve, Math.random() * LONGEST_PAUSE_MS));
  }
}
