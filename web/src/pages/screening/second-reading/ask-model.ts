// The only request that the console sends to a language model.
import { FAILURES, isCompletion, readingOf, requestOf } from '../../../rules/model-reading';
import type { Instructions, Question, Reading } from '../../../rules/model-reading';

/** `path` is what precedes /chat/completions. The key is never stored. */
export type Endpoint = { origin: string; path: string; key: string; refusesSchema?: boolean };

export type Asking = {
  endpoint: Endpoint;
  instructions: Instructions;
  signal: AbortSignal;
  /** Resolves when the request may be repeated. */
  pause: (ms: number) => Promise<void>;
  timeoutMs?: number;
};

const PAUSES_MS = [1000, 2000, 4000, 8000, 16_000, 32_000];
const LONGEST_PAUSE_MS = 120_000;
/** A model on a laptop may have to load first, and then take four records in turn. */
const TIMEOUT_MS = 600_000;
const [OK, NO_COMPLETION] = [200, 0];
const REFUSED_SETTING = [400, 422];
/** The codes of OpenAI, Azure and llama.cpp for a fault of one record. */
const FAILURE_OF_CODE = new Map<unknown, Reading['failure']>([
  ['context_length_exceeded', 'tooLong'],
  ['exceed_context_size_error', 'tooLong'],
  ['content_filter', 'refused'],
]);

/** These concern the key, the model or the load, and never one record. */
const GENERAL_STATUSES = [NO_COMPLETION, 401, 402, 403, 404, 408, 429];

/** Tests the service without a real record. */
const INVENTED: Question = {
  studyId: '',
  title: 'A test of the connection',
  sentences: ['This record reports no study.'],
};

type ServiceError = { message?: unknown; code?: unknown; type?: unknown };
/** A fault that comes with status 200 has the status that it stands for. */
type Reply = { status: number; json: unknown; error?: ServiceError; askedMs: number };

function adviceFor({ status, error }: Reply, { endpoint, instructions }: Asking): string {
  const { host } = new URL(endpoint.origin);
  const advice: Record<number, string> = {
    [NO_COMPLETION]:
      'did not respond as a model does. Check the path, and that no sign-in page stands before the service.',
    401: 'does not accept this key. Copy the key again from your account there.',
    403: 'refuses this request. Check that your key may use this model, and that the service allows requests from this console’s address.',
    404: `does not know the model “${instructions.model}”. Check its name, that it is installed, and the path.`,
    408: 'took too long to respond. Try again later, or choose a faster model.',
    429: 'limits your requests. Check your quota there, or wait a few minutes, and then continue.',
  };
  const said = typeof error?.message === 'string' ? ` It said: “${error.message.slice(0, 300)}”` : '';
  const next = status >= 500 ? ' Try again later.' : '';
  return `${host} ${advice[status] ?? `responded with error ${status}.${next}`}${said}`;
}

/** A browser does not tell a refused origin from a server that is down, nor from a permission that it lacks. */
function unreachable(origin: string, cause: unknown): Error {
  const { host, hostname } = new URL(origin);
  const isLocal = (name?: string) => name === '127.0.0.1' || name === 'localhost';
  const permission =
    isLocal(hostname) && !isLocal(globalThis.location?.hostname)
      ? ' Your browser must also allow this site to reach your computer: see the site’s permissions, beside its address. Safari never allows that.'
      : ' Some services respond like this to a wrong key.';
  return new Error(
    `${host} cannot be reached, or refuses this console’s address. Start the service, and allow that address there (in Ollama, OLLAMA_ORIGINS).${permission}`,
    { cause },
  );
}

/** Gemini sends its error in a list, and vLLM without a wrapper. */
function errorIn(json: unknown): ServiceError | undefined {
  const { error = json } = ([json].flat()[0] ?? {}) as { error?: unknown };
  return typeof error === 'string' ? { message: error } : ((error ?? undefined) as ServiceError | undefined);
}

async function replyOf(response: Response): Promise<Reply> {
  const text = await response.text();
  const json = await new Response(text).json().catch(() => null);
  const askedMs = 1000 * Number(response.headers.get('Retry-After')) || 0;
  if (response.ok && isCompletion(json)) return { status: OK, json, askedMs };
  const error = errorIn(json);
  const inSuccess = Number(error?.code) >= 400 && Number(error?.code) < 600 ? Number(error?.code) : NO_COMPLETION;
  return { status: response.ok ? inSuccess : response.status, json, error, askedMs };
}

async function send(asking: Asking, question: Question): Promise<Reply> {
  const { origin, path, key, refusesSchema } = asking.endpoint;
  const headers = {
    'Content-Type': 'application/json',
    ...(key && { Authorization: `Bearer ${key}` }),
    ...(origin === 'https://api.anthropic.com' && { 'anthropic-dangerous-direct-browser-access': 'true' }),
  };
  const body = JSON.stringify(requestOf(asking.instructions, question, !refusesSchema));
  const url = [origin, ...path.split('/').filter(Boolean), 'chat/completions'].join('/');
  const timeout = AbortSignal.timeout(asking.timeoutMs ?? TIMEOUT_MS);
  const signal = AbortSignal.any([asking.signal, timeout]);
  try {
    return await replyOf(
      await fetch(url, { method: 'POST', headers, body, signal, credentials: 'omit', redirect: 'error' }),
    );
  } catch (cause) {
    asking.signal.throwIfAborted();
    if (timeout.aborted) throw new Error(adviceFor({ status: 408, json: null, askedMs: 0 }, asking), { cause });
    throw unreachable(origin, cause);
  }
}

/** Does the service respond to another record, and then fail on this one again? Otherwise it may be down. */
async function failsOnlyOn(asking: Asking, question: Question, status: number): Promise<boolean> {
  if (question === INVENTED || GENERAL_STATUSES.includes(status)) return false;
  return (await send(asking, INVENTED)).status === OK && (await send(asking, question)).status === status;
}

/** Repeats the request while the service is busy. */
async function sendPatiently(asking: Asking, question: Question): Promise<Reply> {
  for (let attempt = 0; ; attempt++) {
    const reply = await send(asking, question);
    const { status, askedMs } = reply;
    const pauseMs = status === 408 || status === 429 || status >= 500 ? PAUSES_MS[attempt] : undefined;
    if (pauseMs === undefined || failureOf(reply)) return reply;
    await asking.pause(Math.min(Math.max(pauseMs, askedMs), LONGEST_PAUSE_MS));
  }
}

const failureOf = ({ status, error }: Reply) =>
  status === 413 ? 'tooLong' : (FAILURE_OF_CODE.get(error?.code) ?? FAILURE_OF_CODE.get(error?.type));

/** A reading, which may be a failure of this record. Rejects with advice if other records would fail too. */
export async function askModel(asking: Asking, question: Question): Promise<Reading> {
  const { studyId } = question;
  if (question.sentences.length === 0) return { studyId, failure: 'noAbstract' };
  const reply = await sendPatiently(asking, question);
  if (reply.status === OK) return readingOf(reply.json, asking.instructions, question);
  const failure = failureOf(reply);
  if (failure) return { studyId, failure };
  if (await failsOnlyOn(asking, question, reply.status)) return { studyId, failure: 'refused' };
  throw new Error(adviceFor(reply, asking));
}

/**
 * Finds the settings that the service accepts, with an invented record, and rejects unless the model then answers.
 * A run that has begun keeps its temperature, because the manuscript reports it.
 */
export async function testConnection(asking: Asking, hasBegun: boolean): Promise<Asking> {
  const temperatures = hasBegun ? [asking.instructions.temperatureZero] : [true, false];
  const trials = temperatures.flatMap((temperatureZero) =>
    [false, true].map((refusesSchema) => ({
      ...asking,
      endpoint: { ...asking.endpoint, refusesSchema },
      instructions: { ...asking.instructions, temperatureZero },
    })),
  );
  let reply!: Reply;
  for (const trial of trials) {
    reply = await sendPatiently(trial, INVENTED);
    const failure =
      reply.status === OK ? readingOf(reply.json, trial.instructions, INVENTED).failure : failureOf(reply);
    if (failure) throw new Error(FAILURES[failure]);
    if (reply.status === OK) return trial;
    if (!REFUSED_SETTING.includes(reply.status)) break;
  }
  throw new Error(adviceFor(reply, asking));
}
