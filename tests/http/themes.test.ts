// Extracted statements are grouped into themes, which reach the checks, the manuscript, versions and changes.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { newKey, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { approve } from './support/gold.js';
import { hiddenVote } from './support/hidden_vote.js';
import { everywhere, leftOutOf } from './support/left_out.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { cells } from './support/results.js';
import { markRetracted } from './support/retractions.js';
import { body } from './support/screening.js';
import { COST, Interviews, QUOTES, TRAVEL, TRUST } from './support/themes.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const THEMES = [
  { id: 'access', name: 'Care is out of reach', text: 'Money and distance keep patients from treatment.' },
  { id: 'trust', name: 'Trust', text: 'A familiar nurse keeps patients in care.' },
];
const THEME_OF: Record<string, string[]> = { [COST]: ['access'], [TRAVEL]: ['access'], [TRUST]: ['trust'] };

const definitionOf = (formId: string, members: object = {}) => ({
  name: 'Why patients stop treatment',
  themes: { formId, questionId: 'statement', themes: THEMES, statements: [], ...members },
});

async function themed(studies = [[COST, TRUST], [TRAVEL, 'The interviews took an hour'], []]) {
  const interviews = await Interviews.of(daemon, studies);
  const { review, get, post } = interviews;
  const { id } = await post('syntheses', { definition: definitionOf(review.form) });
  const result = (query = ''): Promise<Schemas['SynthesisResult']> => get(`syntheses/${id}/result${query}`);
  const store = async (members: object) =>
    post(`syntheses/${id}`, {
      baseVersion: (await result()).synthesis.version,
      definition: definitionOf(review.form, members),
    });
  /** Groups every statement by THEME_OF, and sets the others aside. */
  async function group() {
    const statements = (await result()).themes!.statements.map(({ id, answerId, text }) => ({
      ...{ id, answerId, themeIds: THEME_OF[text] ?? [] },
      ...(text === COST && { example: true }),
    }));
    return store({ statements });
  }
  const studiesOfThemes = async (query = '') =>
    (await result(query)).summary.groups.map(({ studies }) => studies.map(({ label }) => label).join(', '));
  const problems = async () =>
    ((await get('checks')) as Schemas['ReviewChecks']).findings
      .filter(({ kind, accepted }) => kind === 'ungroupedStatements' && !accepted)
      .map(({ detail, studies }) => `${detail}: ${studies.map(({ label }) => label).join(', ')}`);
  return { interviews, review, get, post, id, result, store, group, studiesOfThemes, problems };
}

test('a theme has its text, its studies and their quotes, in the result, the table and the manuscript', async () => {
  const { interviews, review, id, result, group, studiesOfThemes, problems } = await themed();
  assert.deepEqual(await problems(), ['Why patients stop treatment: new statements: Author0 2010, Author1 2011']);
  assert.match(textOf(await manuscriptOf(review), 'themes'), /^No statement is in a theme\..*Group 4 new or corrected/);
  await group();

  assert.deepEqual(await problems(), []);
  assert.deepEqual(await studiesOfThemes(), ['Author0 2010, Author1 2011', 'Author0 2010']);
  const { statements, ungroupedCount, studiesWithoutStatement } = (await result()).themes!;
  assert.deepEqual(statements[0]!.quotes, [{ page: 4, text: QUOTES[COST] }]);
  assert.deepEqual([ungroupedCount, studiesWithoutStatement], [0, 1]);
  assert.deepEqual(
    cells(await interviews.text(`syntheses/${id}/exports/table.csv`), 'theme', 'state', 'study', 'page'),
    [
      'Care is out of reach|grouped|Author0 2010|4',
      'Care is out of reach|grouped|Author1 2011|',
      'Trust|grouped|Author0 2010|',
      '|setAside|Author1 2011|',
    ],
  );
  const manuscript = await manuscriptOf(review);
  assert.match(textOf(manuscript, 'synthesis'), /grouped the statements into themes/);
  assert.match(
    textOf(manuscript, 'themes'),
    /^We grouped 3 statements from 2 studies into 2 themes\. We set aside 1 statement\. No statement was extracted from 1 study\./,
  );
  const access = manuscript.sections.find(({ title }) => title === 'Care is out of reach')!;
  assert.match(
    textOf(manuscript, access.id),
    /^Money and distance .*\n.*“I cut the pills .*” \(Author0 2010 \[\d+\], p\. 4\)\nThis theme rests on 2 studies: Author0 2010 \[\d+\] and Author1 2011 \[\d+\]\.$/,
  );
});

test('a corrected or new statement is in no theme until somebody groups it, and is on the to-do list', async () => {
  const { interviews, review, get, post, result, group, studiesOfThemes, problems } = await themed();
  const todo = async () =>
    ((await get('overview?complete=true')) as Schemas['Overview']).todo!.find(({ kind }) => kind === 'findings')
      ?.count ?? 0;
  const { stamp } = await group();
  const before = await todo();
  await interviews.correct(review.studies[1]!, TRAVEL, 'The clinic is not too far away');
  await interviews.extract([COST]);
  assert.equal((await result()).themes!.studiesNotFinal, 1);
  await approve(review);

  assert.deepEqual(await studiesOfThemes(), ['Author0 2010', 'Author0 2010']);
  assert.deepEqual(await studiesOfThemes(`?asOf=${stamp}`), ['Author0 2010, Author1 2011', 'Author0 2010']);
  const waiting = (await result()).themes!.statements.filter(({ grouped }) => !grouped);
  assert.deepEqual(
    waiting.map(({ text, themeIds, beforeCorrection }) => [text, themeIds, beforeCorrection?.themeIds]),
    [
      ['The clinic is not too far away', [], ['access']],
      [COST, [], undefined],
    ],
  );
  assert.deepEqual(await problems(), [
    'Why patients stop treatment: statements that were corrected after they were grouped: Author1 2011',
    'Why patients stop treatment: new statements: Author3 2013',
  ]);
  assert.equal(await todo(), before + 2);

  const { findings }: Schemas['ReviewChecks'] = await get('checks');
  const { id } = findings.find(({ detail }) => detail?.endsWith('new statements'))!;
  await post('checks/accept', { findingId: id, reason: 'Later' });
  assert.equal((await problems()).length, 1);
  await interviews.correct(review.studies[3]!, COST, 'Patients share their pills');
  assert.equal((await problems()).length, 2);
});

test('equal words in one study are one statement, and the names of a group can be the statements', async () => {
  const { result, store } = await themed([[COST, ` ${COST} `, TRUST]]);
  const texts = async () => (await result()).themes!.statements.map(({ text }) => text);
  assert.deepEqual(await texts(), [COST, TRUST]);
  await store({ questionId: 'finding' });
  assert.deepEqual(await texts(), ['Finding 1', 'Finding 2', 'Finding 3']);
});

test('a version keeps its themes, and the changes and the reader’s page have them', async () => {
  const { interviews, review, get, post, group, studiesOfThemes } = await themed([
    [COST, '<b>Bold</b> & more'],
    [TRUST],
  ]);
  await group();
  const { id: version } = await post('versions', { name: 'Published' });
  const page = await interviews.text(`versions/${version}/review.html`);
  assert.match(page, /Care is out of reach.*Money and distance.*I cut the pills/s);
  assert.match(page, /&lt;b&gt;Bold&lt;\/b&gt; &amp; more/);

  await post('update', { versionId: version });
  await interviews.extract([TRAVEL]);
  await approve(review);
  await group();
  const [change] = ((await get(`versions/${version}/changes`)) as Schemas['ReviewChanges']).syntheses!;
  assert.match(change!.details.at(-1)!, /^“Care is out of reach” went from 1 to 2 studies\. Added: Author2 2012\.$/);
  assert.match(textOf(await manuscriptOf(review), 'changes'), /“Care is out of reach” went from 1 to 2 studies/);
  assert.equal(await interviews.text(`versions/${version}/review.html`), page);

  const kept = await studiesOfThemes();
  const file = dump(review);
  deleteProject(review);
  load(daemon, file, 0, '--keep-members');
  assert.deepEqual(await studiesOfThemes(), kept);
  await verified(review);
});

test('an excluded study leaves its themes', async () => {
  const { interviews, review, group, studiesOfThemes, problems } = await themed();
  const { screening, reviewer } = interviews;
  await group();
  const { own } = await screening.read(reviewer, review.studies[0]!);
  await body(screening.decide(reviewer, review.studies[0]!, 'exclude', { baseDecision: own!.id }));
  assert.deepEqual(await studiesOfThemes(), ['Author1 2011', '']);
  assert.deepEqual(await problems(), []);
  assert.match(textOf(await manuscriptOf(review)), /No statement is in this theme/);
});

test('only final answers are statements, and a reviewer cannot read them', async () => {
  const { interviews, review, id, result } = await themed([[TRUST]]);
  await interviews.extract(['Only one reviewer has written this']);
  const seen = JSON.stringify([await result(), await manuscriptOf(review), await interviews.get('checks')]);
  assert.doesNotMatch(seen, /Only one reviewer/);
  await interviews.reviewer.refused('Refused', 'GET', `${review.path}/syntheses/${id}/result`);
});

test('a synthesis with too many statements is left out and named, and hides no other finding', async () => {
  const many = Array.from({ length: 455 }, (_, at) => `Statement ${at}`);
  const { review, get, post, id, problems } = await themed(Array.from({ length: 11 }, () => many));
  await review.admin.refused('SizeLimitExceeded', 'GET', `${review.path}/syntheses/${id}/result`);
  const outside = { source: { export: 'results', formId: review.form, dataId: id, asOf: '2026-03-01T09:30:00.000Z' } };
  const outsideResultId = (await post('syntheses', { definition: { name: 'Elsewhere', outside } })).id;
  const row = { id: 'a', outcome: 'Cost', narrative: 'High', outsideResultId };
  await post('grade-tables', { definition: { rows: [row] } });

  const { findings }: Schemas['ReviewChecks'] = await get('checks');
  const found = findings.filter(({ kind }) => /Result$/.test(kind));
  assert.deepEqual(
    found.map(({ kind }) => kind),
    ['outdatedOutsideResult', 'synthesisWithoutResult', 'synthesisWithoutResult', 'rowWithoutResult'],
  );
  assert.equal(found.find(({ cause }) => cause === 'noRun')!.analysisId, outsideResultId);
  assert.match(
    found.find(({ analysisId }) => analysisId === id)!.detail!,
    /^Why patients stop treatment: .*5,?000 statements/,
  );
  assert.deepEqual(await problems(), []);

  const reason = 'The limit is 5000 statements in a synthesis of themes.';
  const named = `“Why patients stop treatment”. ${reason}`;
  assert.deepEqual(await leftOutOf(review), everywhere(`the methods of ${named}`, `the synthesis ${named}`));
  const { checklist } = await manuscriptOf(review);
  const statuses = [13, 20].map((number) => checklist[number - 1]!.status);
  assert.deepEqual(statuses, ['missing', 'missing']);
  const { syntheses } = await get(`versions/${(await get('versions')).items[0].id}/changes`);
  assert.deepEqual(syntheses[0].details, ['It cannot be compared, because it is too large.']);
  assert.equal(syntheses[0].notCompared, true);
  await post('update', { versionId: (await get('versions')).items[0].id });
  assert.match(textOf(await manuscriptOf(review), 'changes'), /stop treatment” was too large to be compared\./);
});

test('a corrected statement that stays in its theme is a change', async () => {
  const { interviews, review, get, post, result, store, group } = await themed([[TRAVEL], [COST]]);
  await group();
  const { id: version } = await post('versions', { name: 'Published' });
  const change = async () => ((await get(`versions/${version}/changes`)) as Schemas['ReviewChanges']).syntheses![0]!;
  assert.equal((await change()).status, 'unchanged');

  await interviews.correct(review.studies[0]!, TRAVEL, 'The clinic is not too far away');
  const { statements } = (await result()).themes!;
  await store({ statements: statements.map(({ id, answerId }) => ({ id, answerId, themeIds: ['access'] })) });
  assert.deepEqual((await change()).details, [
    '“Care is out of reach” has changed. With other statements: Author0 2010.',
  ]);
});

test('themes name their retracted studies, but not one whose statements are in no theme', async () => {
  const { review, result, group } = await themed([[COST], [TRUST], ['The interviews took an hour']]);
  await group();
  for (const at of [0, 2]) await markRetracted(review, review.studies[at]!);
  assert.equal((await result()).retractions!.text, 'This includes 1 study with a retracted report: Author0 2010.');
  assert.match(
    textOf(await manuscriptOf(review), 'themes'),
    /The themes include 1 study with a retracted report: Author0 2010 \[\d+\]\./,
  );
});

test('bad groupings are refused with their place', async () => {
  const { review } = await Interviews.of(daemon, []);
  const pointer = async (members: object) =>
    (await review.admin.post(`${review.path}/syntheses`, { definition: definitionOf(review.form, members) })).json
      .errors[0].pointer;
  const [first, id] = [THEMES[0]!, newKey()];
  const cases: [object, string][] = [
    [{ formId: newKey() }, 'formId'],
    [{ questionId: 'interviews' }, 'questionId'],
    [{ questionId: 'absent' }, 'questionId'],
    [{ themes: [first, { ...first, name: 'Other' }] }, 'themes/1/id'],
    [{ themes: [first, { id: 'other', name: ' CARE is out of reach' }] }, 'themes/1/name'],
    [{ themes: [{ id: 'blank', name: ' ' }] }, 'themes/0/name'],
    [{ statements: [{ id, themeIds: ['absent'] }] }, 'statements/0/themeIds'],
    [{ statements: [{ id, themeIds: ['trust', 'trust'] }] }, 'statements/0/themeIds'],
    [{ statements: [0, 1].map(() => ({ id, themeIds: [] })) }, 'statements/1/id'],
  ];
  for (const [members, place] of cases) assert.equal(await pointer(members), `/definition/themes/${place}`);
});

test('under strict blinding, themes do not reveal how a colleague voted', async () => {
  const seen = async (verdict: 'include' | 'exclude') => {
    const { review, ada, get, post } = await hiddenVote(daemon, verdict);
    const { id } = await post('syntheses', { definition: definitionOf(review.form, { questionId: 'remarks' }) });
    const { summary, themes }: Schemas['SynthesisResult'] = await body(get(ada, `syntheses/${id}/result`));
    return [summary.text, summary.groups, themes];
  };
  assert.deepEqual(await seen('include'), await seen('exclude'));
});
