import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Commands, memoryStore, Reconciliation, Wire } from '#client';
import { Daemon } from '../http/support/daemon.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';

test('autosave, Save and Complete pass their bases on', async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const review = await Review.ready(daemon),
    task = review.session().replace(/session$/, 'task');
  for (const randomised of [true, false])
    await body((await review.member('reviewer')).post(`${review.session()}/complete`, review.body({ randomised })));
  await body(review.admin.post(`${task}/start`, {}));
  const wire = new Wire({ baseUrl: daemon.api, token: () => review.admin.token });
  const editor = new Reconciliation(
    { wire, commands: new Commands(wire, memoryStore()) },
    review.project,
    await body(review.admin.get(task)),
  );
  const resolution = { answers: [{ question: 'randomised', value: true, baseRevision: null }] };
  assert.equal((await editor.autosave({ answers: [] })).kind, 'success');
  assert.equal((await editor.save({ answers: [] })).outcome, 'Done');
  assert.equal((await editor.autosave(resolution)).kind, 'success');
  assert.equal((await editor.complete(resolution)).outcome, 'Done');
});

test('next follows `resume`, with a new key each time', async () => {
  const receipts = [{ task: null, resume: '17' }, { task: null, resume: '42' }, { task: null }],
    queries: string[] = [],
    keys = new Set<unknown>();
  const wire = new Wire({
    baseUrl: 'http://127.0.0.1',
    token: () => 'token',
    fetch: async (url, request) => {
      queries.push(new URL(String(url)).search);
      keys.add(new Headers(request?.headers).get('Idempotency-Key'));
      return new Response(JSON.stringify(receipts.shift()), { headers: { 'Content-Type': 'application/json' } });
    },
  });
  const result = await Reconciliation.next(
    { commands: new Commands(wire, memoryStore()) },
    { project: 'p', form: 'f' },
  );
  assert.deepEqual([result.outcome, queries, keys.size], ['Done', ['', '?resume=17', '?resume=42'], 3]);
});
