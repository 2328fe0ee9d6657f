// The outbox against a model of the ledger, over a network that loses, delays and swallows requests.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { Client, memoryStore } from '@evidenced/client';
import { Outbox, RETRY_MS, WATCH_MS, type Entry } from '../../web/src/api/outbox.js';
import { FakeTimers } from '../client/support/time.js';

const SEEDS = Number(process.env['OUTBOX_SEEDS'] ?? 100),
  STEPS = 80,
  REFUSED_WHILE_ANOTHER_TAB_SENDS = 303;
const FAULTS = [
  'none',
  'none',
  'lostRequest',
  'lostResponse',
  'hang',
  'late',
  'signedOut',
  'forbidden',
  'stale',
] as const;
const json = (body: object, status = 200) =>
  new Response(JSON.stringify(body), {
    status,
    headers: { 'Content-Type': status === 200 ? 'application/json' : 'application/problem+json' },
  });
const problem = (outcome: string, status: number) => json({ outcome, status, retryable: false }, status);
const never = new Promise<never>(() => undefined);

class World {
  readonly timers = new FakeTimers();
  readonly local = memoryStore();
  /** The label of each command that took effect, by key. */
  readonly ledger = new Map<string, string>();
  readonly shownDone = new Set<string>();
  /** What the user has asked for and not discarded, by tab. A vote may be sent by any. */
  readonly wanted = new Map<string, Set<Tab> | 'any'>();
  readonly unwanted: string[] = [];
  listed: Entry[] = [];
  isHealthy = false;
  #draws = 0;

  constructor(readonly seed: number) {}

  pick<T>(choices: readonly T[]): T {
    return choices[
      createHash('sha256').update(`${this.seed} ${this.#draws++}`).digest().readUInt32BE() % choices.length
    ]!;
  }

  async request(tab: Tab, url: string, { method, headers, body, signal }: RequestInit): Promise<Response> {
    const key = new Headers(headers).get('Idempotency-Key') ?? new URL(url).searchParams.get('key')!;
    const fault = this.isHealthy ? 'none' : this.pick(FAULTS),
      senders = this.wanted.get(key);
    if (method === 'POST' && !this.ledger.has(key) && senders !== 'any' && !senders?.has(tab))
      this.unwanted.push(String(body));
    const serve = () => {
      if (method === 'GET') return json({ found: this.ledger.has(key) });
      if (fault === 'stale' && !this.ledger.has(key)) return problem('StaleBase', 409);
      this.ledger.set(key, JSON.parse(String(body)));
      return json({});
    };
    if (fault === 'signedOut') return problem('Unauthenticated', 401);
    if (fault === 'forbidden') return problem('NotFound', 404);
    if (fault === 'late') this.timers.after(this.pick([1000, 50_000, 120_000]), serve);
    if (fault === 'late' || fault === 'hang')
      return new Promise((_, reject) => signal!.addEventListener('abort', () => reject(signal!.reason)));
    const response = fault === 'lostRequest' ? undefined : serve();
    await new Promise<void>((resolve) => this.timers.after(this.pick([0, 100, 3000]), resolve));
    if (!response || fault === 'lostResponse') throw new TypeError('Failed to fetch');
    return response;
  }
}

class Tab {
  readonly outbox: Outbox;
  isClosed = false;

  constructor(readonly world: World) {
    const { timers, local } = world;
    const send: typeof fetch = (url, options) =>
      this.isClosed ? never : world.request(this, String(url), options!).finally(() => this.isClosed && never);
    const token = (renew: boolean) => (renew ? Promise.reject(new Error('signed out')) : 'token');
    const client = new Client({
      baseUrl: 'http://127.0.0.1',
      person: 'ada',
      token,
      fetch: send,
      timers,
      local,
      own: memoryStore(),
      channel: null,
    });
    this.outbox = new Outbox(client, { onChange: () => this.#look(), onSettled: () => undefined });
  }

  /** A step reads as done when the list says so, or when it stops waiting without another word. */
  #look(): void {
    const { world } = this,
      now = this.outbox.list();
    for (const { id, label, state } of world.listed)
      if ((state === 'waiting' || state === 'unconfirmed') && !now.some((entry) => entry.id === id))
        world.shownDone.add(label);
    for (const { id, label, state } of now) {
      if (state === 'done') world.shownDone.add(label);
      if (state === 'refused') world.wanted.delete(id);
    }
    world.listed = now;
  }

  add(label: string): void {
    const { world } = this,
      resumes = world.pick([true, false]);
    const { id, sent } = this.outbox.add({ label, path: world.pick(['/a', '/b', '/c', '/d']), body: label, resumes });
    world.wanted.set(id, resumes ? 'any' : new Set([this]));
    void sent.then(({ outcome }) => outcome === 'Done' && world.shownDone.add(label));
  }

  /** One of the buttons that the banner offers. */
  press({ id, state, resumes }: Entry): void {
    const { world } = this,
      senders = world.wanted.get(id);
    if ((state === 'unconfirmed' || (state === 'refused' && resumes)) && world.pick([true, false])) {
      world.wanted.set(id, senders instanceof Set ? senders.add(this) : 'any');
      this.outbox.send(id);
    } else if (state === 'waiting' || state === 'unconfirmed') {
      world.wanted.delete(id);
      void this.outbox.discard(id);
    } else {
      this.outbox.dismiss(id);
    }
  }
}

async function run(world: World): Promise<void> {
  const tabs = [new Tab(world), new Tab(world)];
  for (let step = 0; step < STEPS; step++) {
    const at = world.pick([0, 1]),
      tab = tabs[at]!,
      action = world.pick(['add', 'add', 'press', 'press', 'poll', 'reload']);
    if (action === 'add') tab.add(`step ${step}`);
    if (action === 'press' && tab.outbox.list().length > 0) tab.press(world.pick(tab.outbox.list()));
    if (action === 'poll') void tab.outbox.poll(RETRY_MS);
    if (action === 'reload') {
      tab.isClosed = true;
      void (tabs[at] = new Tab(world)).outbox.poll();
    }
    await world.timers.advance(world.pick([0, 50, 1000, 6000, 45_000]));
  }
  world.isHealthy = true;
  for (let round = 0; round < 20 && world.local.names().length > 0; round++) {
    void tabs[0]!.outbox.poll();
    await world.timers.advance(WATCH_MS);
    for (const entry of tabs[0]!.outbox.list()) tabs[0]!.press(entry);
  }
}

test('the server ends with exactly the steps that are shown as done, and nothing is sent unasked', async () => {
  let applied = 0;
  for (const seed of [REFUSED_WHILE_ANOTHER_TAB_SENDS, ...Array(SEEDS).keys()]) {
    const world = new World(seed);
    await run(world);
    assert.deepEqual(
      { seed, done: [...world.shownDone].sort(), unwanted: world.unwanted, stored: world.local.names() },
      { seed, done: [...world.ledger.values()].sort(), unwanted: [], stored: [] },
    );
    applied += world.ledger.size;
  }
  assert.ok(applied > 10 * SEEDS, `only ${applied} steps took effect`);
});

test('a step that was sent while signed out stops saying so after signing in', async () => {
  const world = new World(0);
  world.pick = (choices) => choices.find((choice) => choice === 'signedOut') ?? choices[0]!;
  const before = new Tab(world);
  before.outbox.add({ label: 'Save', path: '/a', body: 'Save', resumes: false });
  await world.timers.advance(50);
  assert.equal(before.outbox.list()[0]!.problem?.outcome, 'Unauthenticated');

  before.isClosed = world.isHealthy = true;
  const after = new Tab(world);
  void after.outbox.poll();
  await world.timers.advance(50);
  assert.deepEqual(
    after.outbox.list().map(({ state, problem }) => [state, problem]),
    [['unconfirmed', undefined]],
  );
});
