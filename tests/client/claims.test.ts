import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Claims, Commands, memoryStore, Wire } from '#client';
import { problem, Script, type Line } from './support/script.js';
import { FakeTimers } from './support/time.js';

const path = { project: 'p', stage: 's', study: 'x' };
const held = { status: 200, body: { claim: { studyId: 'x', stageId: 's', leaseMs: 60_000 } } },
  gone = { status: 200, body: { claim: null } };

function setUp(...lines: Line[]) {
  const timers = new FakeTimers(),
    script = new Script(...lines);
  const wire = new Wire({ baseUrl: 'https://review.test', token: () => 'token', fetch: script.fetch, timers });
  const claims = new Claims({
    wire,
    commands: new Commands(wire, memoryStore()),
    pageId: () => Promise.resolve('tab'),
  });
  return { timers, claims, requests: () => script.asked.map((request) => request.path.split('/').pop()) };
}

test('next continues a search, and heartbeats outlast failures until the claim ends', async () => {
  const { timers, claims, requests } = setUp(
    { status: 200, body: { reason: 'searching' } },
    held,
    'lost',
    problem('Locked', 409, {}, '1'),
    held,
    gone,
  );
  let ended = 0;
  await claims.next(path, {
    onEnded: () => {
      ended++;
    },
  });
  await timers.advance(60_000);
  assert.deepEqual([requests(), ended], [['next', 'next', 'heartbeat', 'heartbeat', 'heartbeat'], 0]);
  await timers.advance(20_000);
  assert.deepEqual([ended, timers.pending], [1, 0]);
});

test('leaving, skipping and deciding stop the heartbeats', async () => {
  const { timers, claims, requests } = setUp(held, gone, held, gone, held, gone);
  await (await claims.open(path)).claim!.leave();
  await (await claims.open(path)).claim!.skip();
  await (await claims.open(path)).claim!.decide({ profileVersion: 1, decision: 'include' });
  await timers.advance(60_000);
  assert.deepEqual(requests(), ['claim', 'leave', 'claim', 'skip', 'claim', 'decision']);
});
