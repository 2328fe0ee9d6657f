// When a reconciler's choices are sent. Extraction has the same schedule: see tests/http/drafts.test.ts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { memoryStore, type Reconciliation } from '../../api/client/src/index.js';
import { draftsClosed, holdDraft } from '../../web/src/components/answers/hold-draft.js';
import { ResolutionDraft } from '../../web/src/pages/conflicts/resolution-draft.js';

const FATES = {
  success: { kind: 'success', answer: { json: { claimHeld: true } } },
  lost: { kind: 'unanswered' },
  refused: { kind: 'refused', problem: { outcome: 'StaleBase', retryable: false } },
};

/** The server responds with `fates`, and then with success. `sent` has the time and the value of each write. */
function start(...fates: (keyof typeof FATES | Promise<keyof typeof FATES>)[]) {
  let now = 0;
  const alarms = new Set<{ at: number; run: () => void }>(),
    sent: [number, unknown][] = [];
  const after = (ms: number, run: () => void) => {
    const alarm = { at: now + ms, run };
    alarms.add(alarm);
    return () => void alarms.delete(alarm);
  };
  const autosave = async ({ answers }: ResolutionDraft['resolution']) => {
    sent.push([now, answers[0]!.value]);
    return FATES[(await fates.shift()) ?? 'success'];
  };
  const draft = new ResolutionDraft({
    task: { autosave } as unknown as Reconciliation,
    stored: { answers: [] },
    inputEtag: '',
    store: memoryStore(),
    name: 'task',
    timers: { now: () => now, wall: () => now, after },
  });
  async function pass(ms: number) {
    for (const end = now + ms; now < end; await setImmediate()) {
      now += 100;
      for (const alarm of [...alarms]) if (alarm.at <= now && alarms.delete(alarm)) alarm.run();
    }
  }
  return {
    draft,
    sent,
    pass,
    type: (value: number) => draft.set({ answers: [{ question: 'n', value, baseRevision: null }] }),
  };
}

test('typing without a pause is still sent every five seconds', async () => {
  const { draft, sent, pass, type } = start();
  for (let value = 1; value <= 12; value++) {
    type(value);
    await pass(500);
  }
  await pass(10_000);
  assert.deepEqual(
    [sent, draft.state.status],
    [
      [
        [5000, 10],
        [6300, 12],
      ],
      'saved',
    ],
  );
});

test('a lost write is repeated unchanged after a wait, and then the newer choices follow', async () => {
  const { draft, sent, pass, type } = start('lost');
  type(1);
  await pass(1000);
  type(2);
  assert.equal(draft.state.status, 'offline');
  await pass(10_000);
  assert.deepEqual(
    [sent, draft.state.status],
    [
      [
        [800, 1],
        [5800, 1],
        [5800, 2],
      ],
      'saved',
    ],
  );
});

test('refused choices are sent again only after an edit, and nothing is sent after closing', async () => {
  const { draft, sent, pass, type } = start('refused');
  type(1);
  await pass(10_000);
  assert.equal(draft.state.status, 'refused');
  type(2);
  await pass(1000);
  type(3);
  draft.close();
  await pass(10_000);
  assert.deepEqual(
    [sent, draft.state.unsent],
    [
      [
        [800, 1],
        [10_800, 2],
      ],
      1,
    ],
  );
});

test('nothing is written for a page that was left once the next may read, not even a retry behind its last write', async (t) => {
  Object.assign(globalThis, { window: Object.assign(new EventTarget(), { document: new EventTarget() }) });
  t.after(() => Reflect.deleteProperty(globalThis, 'window'));
  const [last, retry] = [Promise.withResolvers<'lost'>(), Promise.withResolvers<'success'>()];
  const { draft, sent, pass, type } = start(last.promise, retry.promise);
  const page = new AbortController();
  holdDraft(draft, page.signal);
  type(1);
  page.abort();
  const writesAtEnd = draftsClosed().then(() => [sent.length, draft.state.unsent]);
  await pass(1000);
  last.resolve('lost');
  await pass(1000);
  retry.resolve('success');
  await pass(10_000);
  assert.deepEqual(await writesAtEnd, [sent.length, draft.state.unsent]);
});
