// The overview says what waits for whom, and calls nothing done that is open or unknown.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { External } from './support/adoption.js';
import type { Caller, Schemas } from './support/caller.js';
import { Chain } from './support/chain.js';
import { Daemon } from './support/daemon.js';
import { approve, start, taskPath } from './support/gold.js';
import { importCsv } from './support/flow.js';
import { ctl, dataOf } from './support/integrity.js';
import { find } from './support/merging.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { Tab } from './support/tab.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const read = (review: Review, person: Caller, complete = true): Promise<Schemas['Overview']> =>
  body(person.get(`${review.path}/overview?complete=${complete}`));

/** The state, the progress, and each kind of work as "for you+for others". */
const line = ({ state, done, total, waiting }: Schemas['OverviewStep']) =>
  [`${state} ${done}/${total}`, ...waiting.map(({ kind, forYou, forOthers }) => `${kind} ${forYou}+${forOthers}`)].join(
    ', ',
  );

/** The step of this kind, or the screening of this stage. */
async function step(review: Review, person: Caller, which: string, complete = true): Promise<string> {
  const { steps } = await read(review, person, complete);
  return line(steps.find(({ kind, stageId }) => kind === which || (kind === 'screening' && stageId === which))!);
}

const counted = (review: Review) => until('the fold', async () => (await read(review, review.admin, false)).complete);

test('an empty project waits for its import', async () => {
  const review = await Review.create(daemon);
  assert.deepEqual((await read(review, review.admin, false)).steps.map(line), [
    'yours 0/0, firstImport 1+0',
    'later 0/0',
    'later 0/0',
    'later 0/0',
  ]);
});

test('screening comes before the PDFs of an extraction that does not depend on it', async () => {
  const review = await Review.ready(daemon, 1);
  for (let count = 0; count < 4; count++) await Screening.add(review, { agreement: { mode: 'single' } });
  assert.match(
    (await read(review, review.admin)).steps.map(({ kind }) => kind).join(' '),
    /(screening ){4}fullTexts extraction/,
  );
});

test('the steps follow a review to its end, and a correction takes the end back', async () => {
  const chain = await Chain.ready(daemon, 2),
    { review, ada, ben } = chain,
    { admin } = review;
  const [study, other] = review.studies as [string, string];
  await find(review);
  await chain.screen(study, 'include');
  await counted(review);
  assert.deepEqual(
    (await read(review, admin, false)).steps.map((each) => `${each.kind}: ${line(each)}`),
    [
      'import: done 2/2',
      'duplicates: done 0/0',
      'screening: others 1/2, votes 0+1',
      'fullTexts: yours 0/1, fullTexts 1+0',
      'screening: others 0/1, votes 0+1',
      'extraction: later 0/0',
      'comparison: later 0/0',
      'checks: later 0/0',
      'analyses: later 0/0',
    ],
  );

  await chain.screen(other, 'exclude');
  await body(chain.fullText.decide(ada, study, 'include'));
  await chain.extract(ada, study, 'complete');
  assert.deepEqual(
    [await step(review, ada, 'extraction'), await step(review, ben, 'extraction')],
    ['others 0/1, forms 0+1', 'yours 0/1, forms 1+0'],
  );
  await chain.extract(ben, study, 'complete');
  assert.equal(await step(review, admin, 'comparison', false), 'yours 0/1, comparisons 1+0');

  await approve(review);
  assert.equal(await step(review, admin, 'fullTexts', false), 'optional 0/1');
  assert.deepEqual(
    [await step(review, admin, 'comparison', false), await step(review, admin, 'checks', false)],
    ['unknown 1/1', 'unknown 0/0'],
  );
  assert.deepEqual(
    [await step(review, admin, 'comparison'), await step(review, admin, 'checks')],
    ['done 1/1', 'done 0/0'],
  );
  await until(
    'the cached checks',
    async () => (await read(review, admin)).complete && (await read(review, admin, false)).complete,
  );

  const tab = new Tab(review, ada, study);
  tab.base = (await body(ada.get(review.session(study)))).versionId;
  tab.etag = (await body(ada.get(tab.at))).etag;
  await tab.put({ participants: 2 });
  assert.equal(await step(review, admin, 'comparison', false), 'unknown 1/1');
  assert.deepEqual(
    [await step(review, admin, 'comparison'), await step(review, admin, 'checks')],
    ['others 1/1, corrections 0+1', 'yours 0/0, findings 1+0'],
  );
  await verified(review);
});

const todo = async (review: Review, person: Caller) =>
  (await read(review, person)).todo.map(({ kind, count }) => `${kind} ${count}`);

test('during a move in, a comparison that is due waits for the lead and not for nobody', async () => {
  const review = await Review.ready(daemon, 1, { target: 1 });
  const ada = await review.member('reviewer');
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: true })));
  await External.ofForm(review);
  const waiting = (await read(review, review.admin)).steps.flatMap((each) => each.waiting);
  assert.deepEqual(
    waiting.filter(({ kind, forNobody }) => forNobody || kind === 'comparisons'),
    [{ kind: 'comparisons', forYou: 1, forOthers: 0 }],
  );
  assert.deepEqual(await todo(review, review.admin), ['external 1', 'comparisons 1']);
});

test('a conflict copy with other answers is on its reviewer’s list, also among many copies', async () => {
  const review = await Review.ready(daemon, 12, { target: 1 });
  const ada = await review.member('reviewer');
  const tabs = review.studies.map((study) => new Tab(review, ada, study));
  const open = tabs.filter((_, at) => at % 3 === 0);
  const discard = async (tab: Tab, copy: unknown) => body(ada.post(`${tab.at}/conflicts/${copy}/discard`, undefined));
  for (const tab of tabs) {
    await body(ada.post(`${review.session(tab.study)}/complete`, review.body({ randomised: true, participants: 10 })));
    tab.etag = (await body(ada.get(tab.at))).etag;
    const keep = async (participants: number) => (await tab.refused('StaleAutosave', { participants }))['copyId'];
    await keep(10); // the saved answer
    await discard(tab, await keep(11));
    if (open.includes(tab)) await keep(12);
  }
  await approve(review);
  const listed = async () => {
    const items: Schemas['WorkView'][] = (await body(ada.get(`${review.path}/work`))).items;
    return items.map(({ studyId, hasConflictCopy }) => `${studyId} ${hasConflictCopy}`).sort();
  };
  assert.equal(await step(review, review.admin, 'comparison'), 'others 12/12, corrections 0+4');
  assert.deepEqual(await todo(review, ada), ['unfinished 4']);
  assert.deepEqual(await listed(), open.map(({ study }) => `${study} true`).sort());

  for (const tab of open) for (const { id } of await tab.copies()) await discard(tab, id);
  assert.deepEqual([await todo(review, ada), await listed()], [[], []]);
  assert.equal(await step(review, review.admin, 'comparison'), 'done 12/12');
});

test('an assigned comparison and a requested review wait for one person', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, ada, ben } = chain,
    study = review.studies[0]!,
    path = taskPath(review, study);
  const cleo = await review.member('reconciler'),
    dan = await review.member('reviewer');
  await chain.include(study);
  for (const reviewer of [ada, ben]) await chain.extract(reviewer, study, 'complete');
  await counted(review);
  await body(review.admin.post(`${path}/task/assign`, { assigneeId: cleo.id }));
  assert.deepEqual(
    [await step(review, review.admin, 'comparison'), await step(review, cleo, 'comparison')],
    ['others 0/1, comparisons 0+1', 'yours 0/1, comparisons 1+0'],
  );
  const { generation } = (await start(cleo, path)).bases;
  await body(cleo.post(`${path}/task/request-review`, { generation, reviewerId: dan.id, message: 'Please look' }));
  assert.deepEqual(
    [await step(review, dan, 'extraction'), await step(review, ada, 'extraction')],
    ['yours 0/1, unfinished 1+0', 'others 0/1, forms 0+1'],
  );
});

test('a pilot counts its own studies, and once completed keeps them from the main stage', async () => {
  const review = await Review.ready(daemon, 20),
    { admin, studies } = review,
    ada = await review.member('reviewer'),
    ben = await review.member('reviewer');
  const pilot = await Screening.add(review, { agreement: { mode: 'dual' } });
  const own = async (person: Caller, stage: string) =>
    (await body(person.get(`${review.path}/stages/${stage}/progress`))).ownScreening;
  await body(admin.post(`${pilot.path}/batches`, { planVersion: 0, studies: studies.slice(0, 6) }));
  await counted(review);
  await body(admin.post(`${pilot.path}/batches`, { planVersion: 1, studies: [studies[6]], reviewerId: ben.id }));
  assert.deepEqual([(await own(ada, pilot.stage)).left, (await own(ben, pilot.stage)).left], [6, 7]);

  const { id: main } = await body(admin.post(`${review.path}/stages`, { name: 'Main', profileId: pilot.profile }));
  await body(pilot.decide(ada, studies[0]!, 'include'));
  await body(
    ada.post(`${review.path}/stages/${main}/studies/${studies[19]}/decision`, {
      profileVersion: 1,
      decision: 'include',
    }),
  );
  assert.deepEqual(
    [await own(ada, pilot.stage), await own(ada, main)],
    [
      { screened: 1, left: 5, batched: true },
      { screened: 2, left: 18 },
    ],
  );
  assert.equal(await step(review, admin, pilot.stage), 'others 0/7, votes 0+7');
  assert.deepEqual(
    (await read(review, ada)).todo.filter(({ kind }) => kind === 'votes').map(({ stageId, count }) => [stageId, count]),
    [
      [pilot.stage, 5],
      [main, 13],
    ],
    'the to-do list has the pilot’s studies once',
  );

  await counted(review);
  await body(admin.finish(`${pilot.path}/complete`, { body: {} }));
  assert.deepEqual([(await own(ada, pilot.stage)).left, (await own(ada, main)).left], [0, 12]);
  assert.equal(await step(review, admin, main), 'yours 0/20, votes 0+13, frozen 7+0');
  await verified(review);
});

test('two stages with one form list each study once, and a draft as unfinished', async () => {
  const review = await Review.ready(daemon, 3),
    ada = await review.member('reviewer');
  const { id } = await body(review.admin.post(`${review.path}/stages`, { name: 'Second', formId: review.form }));
  const listed = async () =>
    (await read(review, ada)).todo
      .filter(({ step }) => step === 'extraction')
      .map(({ kind, count }) => `${kind} ${count}`)
      .sort();
  assert.deepEqual(await listed(), ['forms 3']);
  await body(ada.post(`${review.path}/stages/${id}/studies/${review.studies[0]}/claim`, {}));
  await new Tab(review, ada).put({ remarks: 'Typed here' });
  assert.deepEqual(await listed(), ['forms 2', 'unfinished 1']);
});

async function addBatchedStage(review: Review, settings: object, from: number, to: number): Promise<string> {
  const { id } = await body(review.admin.post(`${review.path}/stages`, { name: `From ${from}`, ...settings }));
  const studies = review.studies.slice(from, to);
  await body(review.admin.post(`${review.path}/stages/${id}/batches`, { planVersion: 0, studies }));
  return id;
}

const totalOf = ({ todo }: Schemas['Overview'], wanted: string) =>
  todo.filter(({ kind }) => kind === wanted).reduce((sum, { count }) => sum + count, 0);

test('stages that only overlap list each vote and conflict once', async () => {
  const review = await Review.ready(daemon, 10),
    { admin, studies } = review,
    ada = await review.member('reviewer');
  const first = await Screening.add(review, { agreement: { mode: 'dual' } });
  await body(admin.post(`${first.path}/batches`, { planVersion: 0, studies: studies.slice(0, 5) }));
  await addBatchedStage(review, { profileId: first.profile }, 3, 7);
  await counted(review);
  assert.equal(totalOf(await read(review, ada, false), 'votes'), 7);

  await body(first.decide(ada, studies[4]!, 'include'));
  await body(first.decide(await review.member('reviewer'), studies[4]!, 'exclude'));
  assert.equal(totalOf(await read(review, ada), 'votes'), 6);
  assert.equal(totalOf(await read(review, admin), 'conflicts'), 1);

  await body(admin.post(`${review.path}/stages`, { name: 'Main', profileId: first.profile }));
  assert.equal(totalOf(await read(review, ada), 'votes'), 9);
});

test('overlapping extractions list each form and draft once', async () => {
  const review = await Review.ready(daemon, 10),
    ada = await review.member('reviewer');
  await addBatchedStage(review, { formId: review.form }, 0, 5);
  await addBatchedStage(review, { formId: review.form }, 3, 7);
  await new Tab(review, ada).put({ remarks: 'Typed here' });
  const overview = await read(review, ada);
  assert.deepEqual([overview.complete, totalOf(overview, 'forms'), totalOf(overview, 'unfinished')], [true, 9, 1]);
});

test('a large review is not recounted, so its quick overview is complete', async () => {
  const review = await Review.ready(daemon, 510),
    ada = await review.member('reviewer');
  await addBatchedStage(review, { formId: review.form }, 0, 5);
  await addBatchedStage(review, { formId: review.form }, 3, 7);
  await counted(review);
  const quick = await read(review, ada, false);
  assert.equal(quick.complete, true);
  assert.deepEqual(quick.todo, (await read(review, ada)).todo);
});

test('a finished batch is not a finished stage', async () => {
  const review = await Review.ready(daemon, 3),
    screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await body(review.admin.post(`${screening.path}/batches`, { planVersion: 0, studies: [review.studies[0]] }));
  await body(screening.decide(await review.member('reviewer'), review.studies[0]!, 'include'));
  assert.equal(await step(review, review.admin, screening.stage), 'yours 1/1, unopened 2+0');
});

for (const mode of ['dual', 'tieBreak'] as const)
  test(`a reviewer’s overview is the same however a colleague voted (${mode})`, async () => {
    const seen = [];
    for (const decision of ['include', 'exclude']) {
      const chain = await Chain.ready(daemon, 1, mode),
        study = chain.review.studies[0]!;
      await chain.screen(study, 'include');
      await body(chain.fullText.decide(chain.ben, study, decision));
      await body(chain.fullText.decide(chain.ada, study, 'exclude'));
      const { steps, todo } = await read(chain.review, chain.ada);
      assert.deepEqual(todo, []);
      seen.push(steps.map(line));
    }
    const expected = ['blinded 1/1', 'blinded 0/1', 'blinded 1/1', 'blinded 0/0'];
    assert.deepEqual(seen, [expected, expected]);
  });

test('with the fold off, only the complete overview counts', async () => {
  const review = await Review.ready(daemon, 3);
  await body(review.admin.finish(`${review.path}/statistics`, { body: { fold: false } }));
  assert.deepEqual(
    [await step(review, review.admin, 'extraction', false), await step(review, review.admin, 'extraction')],
    ['unknown 0/0', 'others 0/3, forms 0+3'],
  );
});

test('duplicates wait until they are searched for, and a long queue is counted only on request', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review;
  const titles = Array.from({ length: 60 }, (_, n) => `Early walking after hip surgery part ${n + 1}`);
  await importCsv(review, `title\n${titles.join('\n')}\n`, '?source=A&findDuplicates=false');
  assert.equal(await step(review, admin, 'duplicates'), 'yours 0/0, unsearched 60+0');
  await importCsv(review, `title,year\n${titles.join(',2015\n')},2015\n`, '?source=B&findDuplicates=false');
  assert.equal(await step(review, admin, 'duplicates'), 'yours 0/0, unsearched 120+0');
  const { id } = (await body(admin.get(`${path}/checks`))).findings.find(
    ({ kind }: Schemas['ReviewFinding']) => kind === 'duplicatesNotSearched',
  );
  await body(admin.post(`${path}/checks/accept`, { findingId: id, reason: 'Done elsewhere' }));
  assert.equal(await step(review, admin, 'duplicates'), 'optional 0/0');

  await find(review);
  assert.equal((await body(admin.get(`${path}/duplicates?limit=100`))).items.length, 60);
  assert.deepEqual(
    [await step(review, admin, 'duplicates', false), await step(review, admin, 'duplicates')],
    ['yours 0/0, pairs 50+0', 'yours 0/0, pairs 60+0'],
  );
  assert.equal((await read(review, admin, false)).complete, false);
});

test('evidencectl prints the steps', async () => {
  const review = await Review.ready(daemon, 3),
    token = `${dataOf(daemon)}/admin.token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  assert.match(
    ctl(['overview', '--project', review.project, '--server', daemon.api, '--token-file', token], 0),
    /^extraction .* others +0 +3 .*forms 3$/m,
  );
});

test('evidencectl does not call an import done that left a file or a record out', async () => {
  const review = await Review.ready(daemon, 1),
    token = `${dataOf(daemon)}/admin.token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  const printed = () => ctl(['overview', '--project', review.project, '--server', daemon.api, '--token-file', token]);
  const embase = 'title\nZinc for colds\n';
  await importCsv(review, embase, '?source=Embase&dryRun=true');
  await importCsv(review, embase, '?source=Embase&dryRun=true');
  assert.match(printed(), /^import +yours .*missingFiles 1/m);
  assert.deepEqual(printed().match(/Not imported.*/g), ['Not imported: Embase.']);

  await importCsv(review, embase, '?source=Ovid');
  assert.match(printed(), /^import +done /m);

  await importCsv(review, 'title,year\nIron for anaemia,2020\n,2021\n', '?source=PubMed&skipRefused=true');
  assert.match(printed(), /^import +incomplete [^]*imports skipped: 1\./m);
});

test('a file that could not be read keeps the import open for every administrator, until it is settled', async () => {
  const review = await Review.ready(daemon, 1),
    other = await review.member('admin'),
    token = `${dataOf(daemon)}/admin.token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  const access = ['--project', review.project, '--server', daemon.api, '--token-file', token];
  const report = (...names: string[]) => body(review.admin.post(`${review.path}/missing-files`, { names }));
  const missing = async () => (await read(review, other)).steps[0]!.missingFiles;

  await report('embase.ris', 'central.csv');
  await importCsv(review, 'title\nZinc for colds\n', '?source=Scopus&dryRun=true');
  assert.equal(await step(review, other, 'import'), 'yours 1/1, missingFiles 3+0');
  assert.deepEqual(await missing(), ['embase.ris', 'central.csv', 'Scopus']);
  assert.match(ctl(['overview', ...access]), /Not imported: embase\.ris\./);

  await importCsv(review, 'title\nIron for anaemia\n', '?source=CENTRAL&fileName=central.csv');
  ctl(['overview', 'dismiss', 'Scopus', ...access], 0);
  assert.deepEqual(await missing(), ['embase.ris']);

  await body(other.post(`${review.path}/missing-files/dismiss`, { names: ['embase.ris'] }));
  assert.equal(await step(review, other, 'import'), 'done 2/2');

  await report('embase.ris');
  assert.deepEqual(await missing(), ['embase.ris']);
  await other.refused('ValidationFailed', 'POST', `${review.path}/missing-files`, { body: { names: [' '] } });
  await verified(review);
});

test('the facts of the review come on request, and without the decisions for those who may not see them', async () => {
  const review = await Review.create(daemon);
  const screening = await Screening.add(review, { agreement: { mode: 'dual', consensus: true } });
  await importCsv(review, 'title\nZinc\nIron\n');
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  const [{ id: study }, { id: open }] = (await body(ada.get(`${review.path}/studies`))).items;
  for (const person of [ada, ben]) await body(screening.decide(person, study, 'exclude'));
  await body(
    review.admin.post(`${review.path}/protocol`, { baseVersion: 0, statements: { question: 'Does it help?' } }),
  );
  const factsFor = async (person: Caller) =>
    (await body(person.get(`${review.path}/overview?review=true&complete=true`))).review;
  const size = { stageId: screening.stage, reviewers: 2, consensus: true };
  assert.deepEqual(await factsFor(review.admin), {
    question: 'Does it help?',
    imports: 1,
    stages: [{ ...size, screening: { untouched: 1, pending: 0, conflict: 0, included: 0, excluded: 1 } }],
  });
  await body(screening.decide(ben, open, 'include'));
  assert.deepEqual(await factsFor(ada), { question: 'Does it help?', stages: [size] });
  assert.equal((await read(review, ada)).review, undefined);
});
