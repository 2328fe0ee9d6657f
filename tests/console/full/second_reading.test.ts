// A language model reads the decided abstracts again, and a person looks once more where it differs.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { askModel, testConnection } from '../../../web/src/pages/screening/second-reading/ask-model.js';
import { Review } from '../../http/support/review.js';
import { body, Screening } from '../../http/support/screening.js';
import { readAll, startRun } from '../../http/support/second_reading.js';
import { audit, click, closeTab, MARKUP, sees } from '../browser.js';
import { completion, mockModel, NOTE, screenedAlone, SENTENCE, startPilot } from '../second_reading.js';
import type { Reply, Sent } from '../second_reading.js';
import { daemon, open, setUpStories, story } from '../stories.js';

const KEY = 'a-key-for-this-test';
const ANSWER = { reason: 'No trial.', sentence: 1, answer: 'exclude' };

let respond: Parameters<typeof mockModel>[0];
const model = await mockModel((...request) => respond(...request));
after(model.close);
setUpStories(async () => ({ 'model-origins': model.origin }));

const askingWith = (pauses: number[] = []) => ({
  endpoint: { origin: model.origin, path: '/v1', key: KEY },
  instructions: { model: 'small', prompt: 'x'.repeat(600) },
  signal: new AbortController().signal,
  pause: async (ms: number) => void pauses.push(ms),
});

/** The last reply is repeated. */
function ask(replies: Reply[], pauses: number[] = [], sentences = ['One.']) {
  respond = () => (replies.length > 1 ? replies.shift() : replies[0])!;
  return askModel(askingWith(pauses), { studyId: 'a', title: 'A', sentences });
}

test("a service's own fault is never stored as a record's", async () => {
  const limited = { json: { error: { code: 429, message: 'Too many requests.' } } };
  const pauses: number[] = [];
  assert.equal((await ask([limited, completion(ANSWER)], pauses)).answer, 'exclude');
  assert.deepEqual(pauses, [1000]);
  const faults: [Reply, RegExp][] = [
    [limited, /limits your requests.*“Too many requests\.”/],
    [{ json: '<html>Sign in</html>' }, /no sign-in page/],
    [{ json: null }, /did not respond as a model does/],
    [completion('', { finish_reason: 'error' }), /did not respond as a model does/],
    [{ status: 400, json: [{ error: { message: 'API key not valid.' } }] }, /error 400\. It said: “API key not/],
    [{ status: 402, json: { error: { message: 'Insufficient Balance' } } }, /“Insufficient Balance”/],
    [{ status: 404, json: { message: 'No such model.' } }, /“No such model\.”/],
  ];
  for (const [reply, advice] of faults) await assert.rejects(ask([reply]), advice);
  respond = () => new Promise(() => {});
  await assert.rejects(testConnection({ ...askingWith(), timeoutMs: 1 }, false), /took too long/);
});

test('the test of the connection keeps the settings that are accepted, and needs an answer', async () => {
  async function accepted(refused: string[], hasBegun = false) {
    respond = (sent) => (refused.some((name) => name in sent) ? { status: 400, json: {} } : completion(ANSWER));
    const { endpoint, instructions } = await testConnection(askingWith(), hasBegun);
    return [!endpoint.refusesSchema, !!instructions.temperatureZero];
  }
  assert.deepEqual(await accepted([]), [true, true]);
  assert.deepEqual(await accepted(['response_format']), [false, true]);
  assert.deepEqual(await accepted(['temperature']), [true, false]);
  assert.deepEqual(await accepted([], true), [true, false]);
  respond = () => completion('I would exclude it.');
  await assert.rejects(testConnection(askingWith(), false), /not in the form/);
});

test('each reply is an answer or a named failure', async () => {
  const cases: [Reply, string][] = [
    [completion(ANSWER), 'exclude'],
    [completion(`<think>{}</think>\`\`\`json\n${JSON.stringify(ANSWER)}\n\`\`\``), 'exclude'],
    [completion({ ...ANSWER, sentence: 2 }), 'invalid'],
    [completion({ ...ANSWER, answer: 'maybe' }), 'invalid'],
    [completion('I would exclude it.'), 'invalid'],
    [completion(`<think>${JSON.stringify(ANSWER)} No.</think> Include.`), 'invalid'],
    [completion(ANSWER, { finish_reason: 'eos' }), 'exclude'],
    [completion(`<thought>It wants {reason, answer}.</thought>${JSON.stringify(ANSWER)}`), 'exclude'],
    [
      completion('', { message: { content: [{ type: 'thinking' }, { type: 'text', text: JSON.stringify(ANSWER) }] } }),
      'exclude',
    ],
    [completion(ANSWER, { finish_reason: 'tool_calls', message: { content: null } }), 'invalid'],
    [completion(ANSWER, { finish_reason: 'length' }), 'tooLong'],
    [completion(ANSWER, {}, 100), 'tooLong'],
    [{ status: 400, json: { error: { code: 400, type: 'exceed_context_size_error' } } }, 'tooLong'],
    [completion(ANSWER, { message: { content: null, refusal: 'No.' } }), 'refused'],
  ];
  for (const [reply, expected] of cases) {
    const { answer, failure } = await ask([reply]);
    assert.equal(answer ?? failure, expected, JSON.stringify(reply));
  }
  assert.equal((await ask([], [], [])).failure, 'noAbstract');
});

test('a busy service is asked again after growing pauses, and a refusal is not', async () => {
  const pauses: number[] = [];
  const busy = [408, 429, 503].map((status) => ({ status, json: {} }));
  assert.equal((await ask([...busy, completion(ANSWER)], pauses)).answer, 'exclude');
  await assert.rejects(ask([{ status: 403, json: {} }], pauses), /Check that your key may use this model/);
  assert.deepEqual(pauses, [1000, 2000, 4000]);
  await assert.rejects(ask([{ status: 429, json: {} }]), /limits your requests. Check your quota/);
});

test('a record on which a working service keeps failing is a failure, and an outage is not', async () => {
  const errors = (status: number, times: number) => Array.from({ length: times }, () => ({ status, json: {} }));
  assert.equal((await ask([...errors(500, 7), completion(ANSWER), ...errors(500, 1)])).failure, 'refused');
  assert.equal((await ask([...errors(400, 1), completion(ANSWER), ...errors(400, 1)])).failure, 'refused');
  await assert.rejects(ask(errors(500, 1)), /error 500/);
  await assert.rejects(ask([...errors(500, 7), completion(ANSWER)]), /error 500/, 'the outage has just ended');
});

story('a pilot, a closed tab, the rest, one reversal, and the paper', async () => {
  const { review, screening, ada, address } = await screenedAlone(daemon, 80);
  const read = (path: string) => body(ada.get(review.path + path));
  const counts = async () => [
    (await body(ada.get(`${screening.path}/progress`))).screening,
    (await read('/prisma')).counts,
  ];
  const before = await counts();
  const sent: Sent[] = [];
  let answered = 0;
  let mostAnswered = 1 + 50 + 15;
  respond = (request, authorization) => {
    sent.push(request);
    if (authorization !== `Bearer ${KEY}`) return { status: 401, json: {} };
    if (request.model === 'private') return { json: {}, refusesOrigin: true };
    if (request.model === 'short') return completion(ANSWER, {}, 20);
    if (request.model !== 'small') return { status: 404, json: {} };
    if (++answered > mostAnswered) return { status: 429, json: {} };
    const part = Number(/part (\d+)/.exec(request.messages[1]!.content)?.[1]);
    if (part % 10 !== 0 && part % 10 !== 1) return completion(ANSWER);
    const reason = `Adults with asthma are reported as their own group. ${MARKUP}`;
    return completion({ reason, sentence: 3, answer: part % 20 === 1 ? 'unsure' : 'include' });
  };

  const first = await open(ada, address);
  await sees(first, 'Their licences allow that');
  await audit(first, 'second-reading-start');
  for (const [name, key, advice] of [
    ['small', 'wrong', 'does not accept this key'],
    ['large', KEY, 'does not know the model “large”'],
    ['private', KEY, 'refuses this console’s address'],
    ['short', KEY, 'Give the model a longer context'],
  ] as const) {
    await startPilot(first, name, key);
    await sees(first, advice);
  }
  await startPilot(first, 'small', KEY);
  await sees(first, 'The model has read 50 of 80 abstracts');
  await audit(first, 'second-reading-pilot');
  await click(first, 'Read the other 30');
  await sees(first, 'limits your requests');
  await sees(first, 'It has read 15 more abstracts');
  assert.equal(await first.locator('.pilot-figures').count(), 0, 'the counts are those from before it went on');
  const page = await first.context().newPage();
  const storage = () => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, document.cookie, location.href]);
  assert.ok(!(await first.evaluate(storage)).includes(KEY));
  await closeTab(first);

  mostAnswered = Infinity;
  const toDaemon: string[] = [];
  page.on('request', (request) => {
    if (request.url().startsWith(daemon.api))
      toDaemon.push(JSON.stringify([request.url(), request.headers(), request.postData()]));
  });
  await page.goto(`${daemon.api}/app/#${address}?token=${ada.token}`);
  await sees(page, /The model has read (5[5-9]|6[0-5]) of 80/);
  await page.locator('[name=key]').fill(KEY);
  await page.getByRole('button', { name: /Read the other/ }).click();
  await sees(page, 'The model has read 80 of 80 abstracts');
  assert.deepEqual(await counts(), before);
  assert.ok(!toDaemon.join().includes(KEY));
  assert.ok(!JSON.stringify(await page.context().storageState({ indexedDB: true })).includes(KEY));
  // Included and excluded records differ only in their number here.
  const shapes = sent
    .filter((each) => each.model === 'small')
    .map((each) => JSON.stringify(each).replace(/part \d+/, ''));
  assert.equal(new Set(shapes).size, 2, 'the invented record, and all others');
  assert.deepEqual(Object.keys(sent[0]!), ['model', 'messages', 'temperature', 'response_format']);
  assert.match((await ada.get(`${review.path}/exports/manuscript.md`)).text, /at a time, at temperature 0:/);
  assert.ok(!shapes.join().includes(NOTE));

  await click(page, 'Go through these 8');
  await page.locator('mark', { hasText: SENTENCE }).waitFor();
  const left = (count: number) => sees(page.locator('.conflict-progress'), `${count} left`);
  const choose = (name: RegExp) => page.locator('.vote-bar').getByRole('button', { name, disabled: false }).click();
  await choose(/^Include/);
  await left(7);
  await choose(/^Undo/);
  await left(8);
  assert.deepEqual(await counts(), before);
  await choose(/^Include/);
  await left(7);
  await choose(/^Keep excluded/);
  await left(6);
  await page.locator('mark', { hasText: SENTENCE }).waitFor();
  await audit(page, 'second-reading');
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/manuscript`);
  await page.locator('.side').getByText('Selection process').click();
  await sees(
    page,
    'It retained 8 of 8 inclusions (100%, 95% CI 68 to 100) and questioned 8 of 72 exclusions. A reviewer looked at 2 of these again, and reversed 1.',
  );
  const later = await open(ada, `/projects/${review.project}/team`);
  await later.locator('.count[title="6"]').first().waitFor();
  assert.equal((await body(ada.get(`${screening.path}/model-runs`))).items.length, 1, 'a failed connection is no run');
});

story('a failure is not read, Undo takes back a skip, and an overrule is confirmed and has no Undo', async () => {
  const review = await Review.create(daemon, 'Two reviewers');
  await review.addStudies([0, 1, 2, 3].map((at) => ({ title: `Study n${at}`, abstract: SENTENCE })));
  const screening = await Screening.add(review, { criteria: 'Trials', agreement: { mode: 'dual' } });
  for (const voter of [await review.member('reviewer'), await review.member('reviewer')])
    for (const study of review.studies) await body(screening.decide(voter, study, 'exclude'));
  const run = await startRun(screening);
  await readAll(review, run, ({ title }) => (title === 'Study n0' ? { failure: 'refused' } : { answer: 'unsure' }));
  const page = await open(review.admin, `/projects/${review.project}/second-reading`);
  await sees(page, 'The model has read 3 of 4 abstracts');

  await click(page, 'Go through these 3');
  const left = (count: number) => sees(page.locator('.conflict-progress'), `${count} left`);
  const button = (name: RegExp) => page.locator('.vote-bar').getByRole('button', { name, disabled: false });
  await button(/^Keep excluded/).click();
  await left(2);
  const skipped = page.url();
  await button(/^Skip/).click();
  await page.waitForURL((url) => url.href !== skipped);
  await button(/^Undo/).click();
  await page.waitForURL(skipped);
  await left(2);

  await button(/^Include/).click();
  await click(page.locator('dialog[open]'), 'Cancel');
  assert.equal((await body(review.admin.get(`${review.path}/model-runs/${run}`))).reversed, 0);
  await button(/^Include/).click();
  await click(page.locator('dialog[open]'), 'Overrule');
  await left(1);
  await button(/^Include/).waitFor();
  assert.equal(await button(/^Undo/).count(), 0);
});

story('Undo restores a vote that was outvoted', async () => {
  const review = await Review.create(daemon, 'Three reviewers');
  await review.addStudies([{ title: 'Study n0', abstract: SENTENCE }]);
  const study = review.studies[0]!;
  const screening = await Screening.add(review, { criteria: 'Trials', agreement: { mode: 'majority', reviewers: 3 } });
  const ada = await review.member('admin', 'reviewer');
  for (const voter of [await review.member('reviewer'), await review.member('reviewer')])
    await body(screening.decide(voter, study, 'exclude'));
  await body(screening.decide(ada, study, 'exclude', { notes: 'Children only' }));
  await readAll(review, await startRun(screening), () => ({ answer: 'unsure' }));
  const page = await open(ada, `/projects/${review.project}/second-reading`);
  await click(page, 'Look at it');
  const left = (count: number) => sees(page.locator('.conflict-progress'), `${count} left`);
  const choose = (name: RegExp) => page.locator('.vote-bar').getByRole('button', { name, disabled: false }).click();
  const ownVote = async () =>
    (await body(ada.get(`${review.path}/studies/${study}/profiles/${screening.profile}`))).own;

  await choose(/^Include/);
  await left(0);
  assert.equal((await ownVote()).decision, 'include');
  await choose(/^Undo/);
  await left(1);
  const { decision, notes } = await ownVote();
  assert.deepEqual([decision, notes], ['exclude', 'Children only']);
});
