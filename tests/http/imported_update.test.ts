// Updating a review from RevMan: who extracts what, and what the changes and the manuscript say.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { redefine } from './support/analyses.js';
import { Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { reconcile } from './support/gold.js';
import { judgement, seen, summaryOf } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { cells, exported } from './support/results.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const row = (study: string, events: number, controlEvents: number) =>
  `<DICH_DATA STUDY_ID="${study}" EVENTS_1="${events}" TOTAL_1="42" EVENTS_2="${controlEvents}" TOTAL_2="40"/>`;
const subgroup = (name: string, rows: string) => `<DICH_SUBGROUP><NAME>${name}</NAME>${rows}</DICH_SUBGROUP>`;
const outcome = (number: number, name: string, content: string) =>
  `<DICH_OUTCOME NO="${number}" EFFECT_MEASURE="RR" METHOD="MH" RANDOM="NO" TOTALS="YES" SUBGROUPS="YES"><NAME>${name}</NAME>
  <GROUP_LABEL_1>Drug</GROUP_LABEL_1><GROUP_LABEL_2>Placebo</GROUP_LABEL_2>${content}</DICH_OUTCOME>`;
const REVIEW = `<COCHRANE_REVIEW><STUDIES_AND_REFERENCES><STUDIES><INCLUDED_STUDIES>
  <STUDY ID="a" NAME="Aas 1957"/><STUDY ID="b" NAME="Berg 1992"/><STUDY ID="c" NAME="Cole 2000"/>
  </INCLUDED_STUDIES></STUDIES></STUDIES_AND_REFERENCES><ANALYSES_AND_DATA><COMPARISON NO="1">
  ${outcome(1, 'Pain', row('a', 21, 26) + row('b', 10, 20))}
  ${outcome(2, 'Pain by blinding', subgroup('Open', row('a', 21, 26)) + subgroup('Blind', row('b', 10, 20)))}
  ${outcome(3, 'Quinsy', row('a', 1, 3) + row('b', 0, 0) + row('c', 2, 4))}
  </COMPARISON></ANALYSES_AND_DATA></COCHRANE_REVIEW>`;

async function updating(text = REVIEW) {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const file = { text, headers: { 'Content-Type': 'application/octet-stream' } };
  const { id, versionId } = await body(admin.ask('POST', '/v1/project-imports', file));
  const review = Review.of(daemon, admin, id);
  const get = (path: string) => body(admin.get(review.path + path));
  const post = (path: string, request: object, caller = admin) => body(caller.post(review.path + path, request));
  const stages: Schemas['StageView'][] = (await get('/stages')).items;
  const stage = (name: string) => stages.find((each) => each.name === name)!.id;
  review.stage = stage('Data extraction');
  review.form = stages.find(({ formId }) => formId)!.formId!;
  const studies: Schemas['VersionStudy'][] = (await get(`/versions/${versionId}/content`)).studies;
  const [aas, berg] = studies.map((study) => study.id) as [string, string];
  await post('/update', { versionId });
  const ben = await review.member('reviewer', 'reconciler');
  const changes = (): Promise<Schemas['ReviewChanges']> => get(`/versions/${versionId}/changes`);
  const session = (study: string) => `/studies/${study}/forms/${review.form}/session`;
  const next = async () => (await post(`/stages/${review.stage}/next`, {}, ben)).study;

  /** The importer changes her answers, and makes them final. */
  async function revise(study: string, edit: (answers: Schemas['AnswerView'][]) => object[]) {
    const { answers, versionId: baseVersion } = await get(session(study));
    const request = { stage: review.stage, formVersion: 1, draft: null, baseVersion, answers: edit(answers) };
    await post(`${session(study)}/complete`, request);
    await reconcile(admin, review.path + session(study).replace('/session', ''), { answers: [] });
  }
  /** Sets the first of the answers that have the value. */
  const replace = (study: string, from: unknown, to: unknown) =>
    revise(study, (answers) => {
      const { question, path, revision } = answers.find(({ value }) => value === from)!;
      return [{ question, path, baseRevision: revision, value: to }];
    });
  async function retract(study: string) {
    const { metadataVersion } = await get(`/studies/${study}`);
    await post(`/studies/${study}/correction`, { metadataVersion, set: { retraction: 'By the journal' } });
  }
  return { review, get, post, stage, aas, berg, ben, changes, session, next, replace, retract, versionId };
}

test('two reviewers extract a new study, and nobody is asked for the imported ones unless the lead wants it', async () => {
  const { review, get, post, stage, ben, session, next } = await updating();
  assert.equal(await next(), null);

  await review.addStudies([{ title: 'A new trial' }]);
  const added = review.studies[0]!;
  for (const name of ['Title and abstract', 'Full text'])
    for (const person of [review.admin, ben])
      await post(
        `/stages/${stage(name)}/studies/${added}/decision`,
        { profileVersion: 1, decision: 'include' },
        person,
      );
  await post(`${session(added)}/complete`, review.body({ design: 'parallel' }));
  assert.equal(await next(), added);
  await post(`${session(added)}/complete`, review.body({ design: 'parallel' }), ben);
  assert.equal(await next(), null);
  await verified(review);

  const { settingsVersion } = await get(`/stages/${review.stage}`);
  const settings = { baseVersion: settingsVersion, capacity: { target: 2 } };
  await body(review.admin.finish(`${review.path}/stages/${review.stage}/settings`, { body: settings }));
  assert.notEqual(await next(), null);
  await verified(review);
});

test('correcting the name of an arm revises no data', async () => {
  const { review, get, aas } = await updating();
  const task = `/studies/${aas}/forms/${review.form}`;
  const { answers }: Schemas['GoldView'] = await get(`${task}/gold`);
  const { question, path, revision } = answers.find(({ value }) => value === 'Drug')!;
  const corrected = await reconcile(review.admin, review.path + task, {
    answers: [{ question, path, baseRevision: revision, value: 'Penicillin' }],
  });
  assert.ok(corrected.answers.some(({ value }) => value === 'Penicillin'));
  assert.doesNotMatch(textOf(await manuscriptOf(review), 'collection'), /We revised/);
});

test('a correction that marks the wrong arm of an imported study as its control is a finding', async () => {
  const { review, get, aas } = await updating();
  const opposed = async () =>
    ((await get('/checks')).findings as Schemas['Finding'][]).filter(({ cause }) => cause === 'opposedControl');
  assert.deepEqual(await opposed(), []);
  const task = `/studies/${aas}/forms/${review.form}`;
  const { answers }: Schemas['GoldView'] = await get(`${task}/gold`);
  const swapped = answers
    .filter(({ question }) => question === 'control')
    .map(({ question, path, revision, value }) => ({ question, path, baseRevision: revision, value: !value }));
  assert.equal(swapped.length, 2);
  await reconcile(review.admin, review.path + task, { answers: swapped });
  assert.match(JSON.stringify(await opposed()), /Its control, “Drug”, is grouped opposite/);
});

test('a renamed analysis keeps its number, whatever the new name begins with', async () => {
  const { review, get } = await updating();
  const [pain, , quinsy]: Schemas['Analysis'][] = (await get('/analyses')).items;
  const titles = async () =>
    (await manuscriptOf(review)).sections
      .flatMap(({ title, analysisId }) => (analysisId ? title.replace(/:.*/, '') : []))
      .sort();
  await redefine(review, quinsy!.id, { name: 'Abscess' });
  await redefine(review, quinsy!.id, { name: 'Peritonsillar abscess' });
  await redefine(review, pain!.id, { name: 'Sore throat' });
  assert.deepEqual(await titles(), [
    'Analysis 1.1. Sore throat',
    'Analysis 1.2. Pain by blinding',
    'Analysis 1.3. Peritonsillar abscess',
  ]);
  await redefine(review, quinsy!.id, { name: '2.1 Abscess' });
  assert.equal((await titles())[2], 'Analysis 1.3. 2.1 Abscess');
});

test('a dose at the start of a name is no number, also once the imported analyses are gone', async () => {
  const { review, get } = await updating();
  const imported: Schemas['Analysis'][] = (await get('/analyses')).items;
  const titles = async () =>
    (await manuscriptOf(review)).sections.flatMap(({ title, analysisId }) => (analysisId ? title : [])).sort();
  const remove = async (id: string) => {
    const { version } = (await get('/analyses')).items.find((each: Schemas['Analysis']) => each.id === id);
    await body(review.admin.post(`${review.path}/analyses/${id}/delete`, { baseVersion: version }));
  };
  const definition = { ...imported[2]!.definition, name: '2.5 mg versus placebo', measure: 'OR' };
  await body(review.admin.post(`${review.path}/analyses`, { definition }));
  await redefine(review, imported[0]!.id, { name: '7.5 mg' });
  assert.match((await titles()).join('|'), /^Analysis 1\.1\. 7\.5 mg.*\|Analysis 2\.1\. 2\.5 mg versus placebo/);
  for (const { id } of imported.toReversed()) await remove(id);
  assert.match((await titles()).join('|'), /^Analysis 1\. 2\.5 mg versus placebo[^|]*$/);
});

test('deleting analysis 1.1 renumbers no other', async () => {
  const { review, get } = await updating();
  const [{ id, version }] = (await get('/analyses')).items;
  await body(review.admin.post(`${review.path}/analyses/${id}/delete`, { baseVersion: version }));
  const { sections } = await manuscriptOf(review);
  assert.deepEqual(sections.flatMap(({ title, analysisId }) => (analysisId ? title.replace(/:.*/, '') : [])).sort(), [
    'Analysis 1.2. Pain by blinding',
    'Analysis 1.3. Quinsy',
  ]);
});

test('the changes name the subgroup that moved under a total, and no other', async () => {
  const { aas, changes, replace } = await updating();
  for (let copy = 0; copy < 2; copy++) await replace(aas, 21, 12);
  const { steps } = (await changes()).analyses.find(({ name }) => name.includes('by blinding'))!;
  const details = steps.flatMap((step) => step.details ?? []);
  assert.equal(details.length, 1);
  assert.match(details[0]!, /^The subgroup “Open” was 0\.77 .*, and is now 0\.44 /);
});

test('a statistic that a correction moved is not said to be that of the version', async () => {
  const { review, get, aas, changes, replace } = await updating();
  const [{ id }] = (await get('/analyses')).items;
  const i2 = async () => Math.round(Number((await get(`/analyses/${id}/result`)).pooled.i2));
  const ofVersion = await i2();
  for (let copy = 0; copy < 2; copy++) await replace(aas, 21, 3);
  const corrected = await i2();
  assert.deepEqual([ofVersion, corrected], [43, 82]);
  await redefine(review, id, { measure: 'RD' });
  const sentence = `I² was 82%, and is now ${await i2()}%.`;
  const { steps } = (await changes()).analyses.find(({ analysisId }) => analysisId === id)!;
  assert.deepEqual(steps.at(-1)!.details, [sentence]);
  const text = textOf(await manuscriptOf(review), 'changes');
  assert.ok(text.includes(sentence));
  assert.match(text, /Each step is compared with the row above it\./);
});

test('a correction names the copies that it missed, and the methods say that imported data were revised', async () => {
  const { review, aas, changes, replace } = await updating();
  await replace(aas, 21, 12);
  const [{ result, unchangedIn }] = (await changes()).corrections as [Schemas['NumberCorrection']];
  assert.deepEqual([result.replace(', Open', ''), ...unchangedIn!].sort(), ['Pain', 'Pain by blinding']);
  const manuscript = await manuscriptOf(review);
  assert.match(textOf(manuscript, 'changes'), /In Aas 1957, the earlier numbers of “Pain.*” still stand under “Pain/);
  assert.match(textOf(manuscript, 'collection'), /We revised the earlier data of 1 study\./);

  await replace(aas, 21, 12);
  assert.deepEqual(
    (await changes()).corrections.map((correction) => [correction.result, correction.unchangedIn]),
    [
      ['Pain', undefined],
      ['Pain by blinding, Open', undefined],
    ],
  );
});

test('the form lists the subgroups of an outcome, and a study in none of them is a finding', async () => {
  const { review, get, aas, replace } = await updating();
  const { publishedVersionId } = await get(`/forms/${review.form}`);
  const { questions }: Schemas['FormVersionView'] = await get(`/forms/${review.form}/versions/${publishedVersionId}`);
  const { options } = questions.find(({ measures }) => measures === 'listedOutcome')!;
  assert.deepEqual(
    options!.slice(0, 2).map((option) => option.outcome!.subgroups),
    [undefined, ['Open', 'Blind']],
  );
  assert.doesNotMatch(JSON.stringify(await get('/checks')), /none of the subgroups/);
  await replace(aas, 'Open', 'Unblinded');
  await replace(aas, 'Open', 'Unblinded');
  assert.match(
    JSON.stringify(await get('/checks')),
    /Is in none of the subgroups that this analysis lists, and is shown under: Unblinded/,
  );
  assert.match(textOf(await manuscriptOf(review), 'synthesis'), /We examined differences between subgroups/);
});

test('a title keeps the time of its outcome when one study states that time too', async () => {
  const { get, post, aas, changes, replace } = await updating(REVIEW.replace('>Quinsy<', '>Quinsy at one week<'));
  const { id, version, definition } = (await get('/analyses')).items[2];
  for (let outcomes = 0; outcomes < 3; outcomes++) await replace(aas, 'Not specified', '1 week');
  const times = [...definition.times, '1 week'];
  await post(`/analyses/${id}`, { baseVersion: version, definition: { ...definition, times } });
  assert.equal((await changes()).analyses[2]!.name, '1.3 Quinsy at one week');
});

test('the manuscript does not describe a trial by the headings of its analyses', async () => {
  const { review } = await updating();
  const manuscript = await manuscriptOf(review);
  assert.doesNotMatch(textOf(manuscript, 'characteristics'), /Placebo|Pain/);
  const table = await exported(review, 'characteristics.csv');
  assert.match(table, /,Arms,/);
  assert.deepEqual(cells(table, 'Study', 'Arms'), ['Aas 1957|', 'Berg 1992|', 'Cole 2000|']);
  assert.doesNotMatch(textOf(manuscript), /no result for its outcome/);
  assert.match(textOf(manuscript, 'amendments'), /^\[Say whether the protocol was amended: check its history[^[]*$/);
  assert.match(
    textOf(manuscript, 'reporting-bias'),
    /\[Say whether any study measured an outcome without [^\]]*\]\s*$/,
  );
  assert.doesNotMatch((await review.admin.get(`${review.path}/exports/review.html`)).text, /, Not specified, /);
});

test('a retraction is named with each result that it is in, and after the study has left', async () => {
  const { review, get, post, stage, berg, retract } = await updating();
  await retract(berg);
  const included = await manuscriptOf(review);
  const [pain] = (await get('/analyses')).items;
  assert.match(
    textOf(included, `analysis-${pain.id}`),
    /analysed studies, 1 has been retracted \[3\]\. Without Berg 1992, .* was 0\.77 /,
  );
  assert.match(included.references[2]!.text, /^Berg 1992\. Retracted\.$/);

  const overrule = { profileVersion: 1, decision: 'exclude', inputs: [], overruleReason: 'Retracted' };
  const { id, profileId } = await get(`/stages/${stage('Full text')}`);
  const { adjudication } = await get(`/studies/${berg}/profiles/${profileId}`);
  await post(`/stages/${id}/studies/${berg}/adjudication`, {
    ...overrule,
    baseDecision: adjudication.id,
    reason: 'design',
  });
  const dropped = await manuscriptOf(review);
  assert.match(
    textOf(dropped, 'flow'),
    /a retraction of 1 study that the previous version included and this one does not/,
  );
  const changes = textOf(dropped, 'changes');
  assert.match(changes, /One study has been marked as retracted since: Berg 1992 \[\d\] \(no longer included\)\./);
  assert.match(changes, /Three analyses have changed\. In 1 of these, the pooled estimate and its interval stay as/);
});

test('a version that stored no marks knows which retractions came after it', async () => {
  const { get, post, aas, berg, retract } = await updating();
  await retract(aas);
  const { id } = await post('/prisma/reports', { name: 'Frozen' });
  await retract(berg);
  const { retracted }: Schemas['ReviewChanges'] = await get(`/versions/${id}/changes`);
  assert.deepEqual(
    retracted.map(({ label }) => label),
    ['Berg 1992'],
  );
});

test('the published review can be saved after work has begun, and has none of that work', async () => {
  const { get, post, aas, berg, replace, retract, versionId } = await updating();
  await replace(aas, 21, 12);
  await retract(berg);
  const { id } = await post('/versions', { name: 'Late', asImported: true });
  const [first, late] = [await get(`/versions/${versionId}/content`), await get(`/versions/${id}/content`)];
  assert.equal(late.asOf, (await get('')).origin.importedAt);
  assert.deepEqual(
    [late.asOf, late.studies, late.analyses, late.flow],
    [first.asOf, first.studies, first.analyses, first.flow],
  );

  const plain = await Review.create(daemon);
  await plain.admin.refused('ValidationFailed', 'POST', `${plain.path}/versions`, {
    body: { name: 'None', asImported: true },
  });
});

test('the unknown certainty of an imported review differs from nothing', async () => {
  const { review, get, post, changes } = await updating();
  const table = await post('/grade-tables', { definition: (await summaryOf(review)).proposals[0]!.definition });
  const first = (await summaryOf(review)).tables[0]!.rows[0]!;
  await post(`/grade-tables/${table.id}/rate`, { ...seen(first), judgement: judgement() });
  await post('/analyses', { definition: { ...(await get('/analyses')).items[0].definition, name: 'Later' } });
  const { ratings, conclusions } = await changes();
  assert.deepEqual([ratings, conclusions], [[], undefined]);
  const section = textOf(await manuscriptOf(review), 'changes');
  assert.match(section, /^No summary of findings is recorded for “Published review”, so its conclusions/);
  assert.doesNotMatch(section, /differ/);
});
