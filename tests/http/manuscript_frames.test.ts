// No name of an outcome, an arm or a subgroup stands inside a sentence of the paper, so a name may have any form.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { rateAll } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

const OUTCOME = '"QQ Score, Total (0-10). Self-Rated"';
const rowsOf = (study: string, at: number) =>
  ['4 weeks', '8 weeks'].flatMap((time) => [
    `${study},"QQ Drug, i.v.",${OUTCOME},${time},points,${3 + at / 4},2,20`,
    `${study},QQ Care As Usual,${OUTCOME},${time},points,6,2,20`,
  ]);
const STUDIES = ['Aho 2001', 'Berg 2003', 'Cole 2005', 'Dey 2011', 'Eng 2013', 'Fox 2015'];

async function reviewWith(...further: object[]): Promise<Review> {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const answers = { control: 'QQ Care As Usual', direction: 'lower', kind: 'intervention', subjects: 'people' };
  const query = encodeURIComponent(JSON.stringify(Object.entries(answers).map(([id, value]) => ({ id, value }))));
  const text = ['Study,Arm,Outcome,Time,Unit,Mean,SD,n', ...STUDIES.flatMap(rowsOf)].join('\n');
  const request = { text, headers: { 'Content-Type': 'text/csv' } };
  const { id } = await body(admin.ask('POST', `/v1/project-imports?answers=${query}`, request));
  const review = Review.of(daemon, admin, id);
  const [{ definition }] = (await body(admin.get(`${review.path}/analyses`))).items;
  for (const members of further)
    await body(admin.post(`${review.path}/analyses`, { definition: { ...definition, ...members } }));
  return review;
}

const BY_YEAR = {
  name: 'QQ By Period',
  role: 'subgroup',
  subgroupQuestionId: '$year',
  subgroups: [
    { name: 'QQ Early', to: '2009' },
    { name: 'QQ Late', from: '2010', to: '2020' },
  ],
};

test('the sentences of the results have no name and no quotation mark', async () => {
  const review = await reviewWith(BY_YEAR, { name: 'QQ Common Effect', role: 'sensitivity', model: 'inverseVariance' });
  await rateAll(review, { size: 'moderate' });
  const { sections } = await manuscriptOf(review);
  const runs = sections
    .filter(({ id }) => /^(synthesis|analys|further|reporting-bias|certainty$)/.test(id))
    .flatMap(({ blocks }) => blocks.flatMap((block) => block.runs ?? []));
  const prose = runs.flatMap(({ kind, text }) => (kind === 'text' ? text : [])).join('');
  assert.match(prose, /The intervention reduces \(improves\) measures of \[outcome\] \(high-certainty evidence\)\./);
  assert.doesNotMatch(prose, /.{0,60}(QQ|“).{0,60}/);
});

test('the table of subgroups gives their ranges', async () => {
  const text = textOf(await manuscriptOf(await reviewWith(BY_YEAR)), 'further-subgroup');
  assert.match(text, /\nQQ Early \(≤ 2009\) \| 3 \| 120 \| /);
  assert.match(text, /\nQQ Late \(2010 to 2020\) \| 3 \| 120 \| /);
});

test('correlated results count each participant once', async () => {
  const correlated = { times: ['4 weeks', '8 weeks'], rowCorrelation: '0.5', threeLevel: true, experimentsApart: true };
  const review = await reviewWith({ name: 'Any time', role: 'sensitivity', ...correlated });
  const text = textOf(await manuscriptOf(review), 'further-sensitivity');
  assert.match(text, /In 12 effect sizes from 6 studies with 240 participants, /);
});

test('a copy of a main analysis is nowhere in the manuscript', async () => {
  const manuscript = await manuscriptOf(await reviewWith({ role: 'other' }));
  const withoutCopy = await manuscriptOf(await reviewWith());
  assert.equal(textOf(manuscript, 'measures'), textOf(withoutCopy, 'measures'));
  assert.equal(manuscript.sections.length, withoutCopy.sections.length);
});
