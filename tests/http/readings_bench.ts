// Fetching 50 questions and posting 50 readings, in a run with few readings and in one with many. The limit is 1.3.
// Usage: readings_bench RESULTS.json FEW MANY RUNS. MANY is spread over RUNS runs, because each study first needs a vote.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { newKey } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { startRun, type Question } from './support/second_reading.js';

const [results = '', few = '', many = '', runs = ''] = process.argv.slice(2);
const [ROUNDS, BATCH, VOTERS, LIMIT] = [21, 50, 16, 1.3];
const abstract = 'We randomised adults with asthma to a course or to usual care. '.repeat(8);

/** Without the checks of the tests' client, which take longer than the daemon does. */
async function send(daemon: Daemon, token: string, path: string, request?: object) {
  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json', 'Idempotency-Key': newKey() };
  const options = request ? { method: 'POST', headers, body: JSON.stringify(request) } : { headers };
  const response = await fetch(daemon.api + path, options);
  const text = await response.text();
  assert.ok(response.ok, text);
  return JSON.parse(text);
}

/** Each run gets `readings`. Returns a round, which reads the next batch and gives the milliseconds of its two requests. */
async function runWith(daemon: Daemon, readings: number, runCount: number): Promise<() => Promise<number[]>> {
  const review = await Review.create(daemon, 'Readings');
  const { admin, path, studies } = review;
  for (let left = readings + ROUNDS * BATCH; left > 0; left -= 400)
    await review.addStudies(Array.from({ length: Math.min(left, 400) }, () => ({ title: newKey(), abstract })));
  const screening = await Screening.add(review, { criteria: 'Trials', agreement: { mode: 'single' } });
  const undecided = studies.values();
  async function vote() {
    const { token } = await review.member('reviewer');
    const request = { profileVersion: 1, decision: 'exclude' };
    for (const study of undecided) await send(daemon, token, `${screening.path}/studies/${study}/decision`, request);
  }
  await Promise.all(Array.from({ length: VOTERS }, vote));
  let run = '';
  async function round() {
    const start = performance.now();
    const { items } = await send(daemon, admin.token, `${run}/questions?limit=${BATCH}`);
    const fetched = performance.now();
    assert.equal(items.length, BATCH);
    const answers = items.map(({ studyId }: Question) => ({ studyId, answer: 'exclude', reason: 'No.', sentence: 1 }));
    await send(daemon, admin.token, `${run}/readings`, { readings: answers });
    return [fetched - start, performance.now() - fetched];
  }
  for (let started = 0; started < runCount; started++) {
    run = `${path}/model-runs/${await startRun(screening)}`;
    for (let read = 0; read < readings; read += BATCH) await round();
  }
  assert.ok((await body(admin.get(run))).exclusions >= readings);
  return round;
}

const daemons = await Promise.all([Daemon.start(), Daemon.start()]);
try {
  const rounds = [
    await runWith(daemons[0], Number(few), 1),
    await runWith(daemons[1], Number(many) / Number(runs), Number(runs)),
  ];
  const times: number[][][] = [[], []];
  // In turns, so that both meet the same noise.
  for (let i = 0; i < ROUNDS; i++) for (const [size, round] of rounds.entries()) times[size]!.push(await round());
  const rows = ['model-questions', 'model-readings'].map((name, at) => {
    const [floor = 0, value = 0] = times.map((all) => all.map((ms) => ms[at]!).sort((a, b) => a - b)[ROUNDS >> 1]);
    return { name, value, unit: 'ms', floor, ratio: value / floor };
  });
  console.table(rows);
  writeFileSync(results, JSON.stringify(rows, null, 2));
  if (rows.some(({ ratio }) => ratio > LIMIT)) process.exitCode = 1;
} finally {
  await Promise.all(daemons.map((daemon) => daemon.done()));
}
