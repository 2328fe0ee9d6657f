// The only request that the console sends to a language model.
import { readingOf, requestOf, type Instructions, type Question, type Reading } from '../../../rules/model-reading';

/** `path` is what precedes /chat/completions. The key is never stored. */
export type Endpoint = { origin: string; path: string; key: string };

export type Asking = {
  endpoint: Endpoint;
  instructions: Instructions;
  signal: AbortSignal;
  /** Resolves when the request may be repeated. */
  pause: (ms: number) => Promise<void>;
};

const PAUSES_MS = [1000, 2000, 4000, 8000, 16_000, 32_000];
const LONGEST_PAUSE_MS = 120_000;
/** The codes of OpenAI, Azure and llama.cpp for a fault of one record. */
const FAILURE_OF_CODE = new Map<unknown, Reading['failure']>([
  ['context_length_exceeded', 'tooLong'],
  ['exceed_context_size_error', 'tooLong'],
  ['content_filter', 'refused'],
]);

/** These concern the key, the model or the load, and never one record. */
const GENERAL_STATUSES = [401, 403, 404, 408, 429];

/** Tests the service without a real record. */
export const INVENTED: Question = {
  studyId: '',
  title: 'A test of the connection',
  sentences: ['This record reports no study.'],
};

type ServiceError = { message?: unknown; code?: unknown; type?: unknown };

function adviceFor(status: number, { endpoint, instructions }: Asking, error?: ServiceError): string {
  const { host } = new URL(endpoint.origin);
  if (status === 401) return `${host} does not accept this key. Copy the key again from your account there.`;
  if (status === 403)
    return `${host} refuses this request. Check that your key may use this model, and that the service allows requests from this console’s address.`;
  if (status === 404)
    return `${host} does not know the model “${instructions.model}”. Check its name, that it is installed, and the path.`;
  if (status === 429)
    return `${host} limits your requests. Check your quota there, or wait a few minutes, and then continue.`;
  const said = typeof error?.message === 'string' ? ` It said: “${error.message.slice(0, 300)}”` : '';
  return `${host} responded with error ${status}. Try again later, or choose another model.${said}`;
}

async function send({ endpoint, instructions, signal }: Asking, question: Question): Promise<Response> {
  const { origin, path, key } = endpoint;
  const headers = {
    'Content-Type': 'application/json',
    ...(key && { Authorization: `Bearer ${key}` }),
    ...(origin === 'https://api.anthropic.com' && { 'anthropic-dangerous-direct-browser-access': 'true' }),
  };
  const body = JSON.stringify(requestOf(instructions, question));
  const url = [origin, ...path.split('/').filter(Boolean), 'chat/completions'].join('/');
  try {
    return await fetch(url, { method: 'POST', headers, body, signal, credentials: 'omit', redirect: 'error' });
  } catch (cause) {
    signal.throwIfAborted();
    // A browser does not tell a refused origin from a server that is down.
    throw new Error(
      `${new URL(origin).host} cannot be reached, or refuses this console’s address. Start the service, and allow that address there (in Ollama, OLLAMA_ORIGINS). Some services respond like this to a wrong key.`,
      { cause },
    );
  }
}

/** Does the service respond to another record, and then fail on this one again? Otherwise it may be down. */
async function failsOnlyOn(asking: Asking, question: Question, status: number): Promise<boolean> {
  if (question === INVENTED || GENERAL_STATUSES.includes(status)) return false;
  return (await send(asking, INVENTED)).ok && (await send(asking, question)).status === status;
}

/** A reading, which may be a failure of this record. Rejects with advice if other records would fail too. */
export async function askModel(asking: Asking, question: Question): Promise<Reading> {
  const { studyId } = question;
  if (question.sentences.length === 0) return { studyId, failure: 'noAbstract' };
  for (let attempt = 0; ; attempt++) {
    const response = await send(asking, question);
    const reply = (await response.json().catch(() => null)) as { error?: ServiceError } | null;
    asking.signal.throwIfAborted();
    if (response.ok) return readingOf(reply, asking.instructions, question);
    const { status } = response;
    const failure =
      status === 413 ? 'tooLong' : (FAILURE_OF_CODE.get(reply?.error?.code) ?? FAILURE_OF_CODE.get(reply?.error?.type));
    if (failure) return { studyId, failure };
    const pauseMs = status === 408 || status === 429 || status >= 500 ? PAUSES_MS[attempt] : undefined;
    if (pauseMs === undefined) {
      if (await failsOnlyOn(asking, question, status)) return { studyId, failure: 'refused' };
      throw new Error(adviceFor(status, asking, reply?.error));
    }
    const askedMs = 1000 * Number(response.headers.get('Retry-After')) || 0;
    await asking.pause(Math.min(Math.max(pauseMs, askedMs), LONGEST_PAUSE_MS));
  }
}
