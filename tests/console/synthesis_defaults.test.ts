// What the editors of counts and outside results offer.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axisOptions } from '../../web/src/pages/analyses/counts/draft.js';
import { defaultName, exportsOf, withDefaults, type Exportable } from '../../web/src/pages/analyses/outside/sources.js';
import { questionsOf, templateOf } from '../../web/src/rules/templates.js';
import type { Question } from '../../web/src/rules/tree.js';
import { listing } from './grids.js';
import { SERVED } from './templates.js';

const formOf = (kind: string) => questionsOf(SERVED, kind) as Question[];
const template = (id: string) => templateOf(SERVED, id).questions as Question[];
const own = (id: string, unit: string): Question => ({ id, label: id, kind: 'text', unit });

const COUNTABLE: [name: string, questions: Question[], ids: string][] = [
  [
    'trials',
    formOf('trials'),
    'population country meanAge percentFemale intervention registration funding design arm outcome rob.overall',
  ],
  ['prevalence', formOf('prevalence'), 'population sampling caseDefinition funding design outcome bias.overall'],
  ['no meta-analysis', formOf('narrative'), 'studyType sampleSize population intervention funding finding statement'],
  ['results inside arms', template('animals'), 'species strain sex model cohort treatment assessment'],
  ['only an appraisal', template('rob2'), 'rob.overall'],
  ['listed outcomes', listing('Death', { type: 'events' }), 'design arm outcome listed'],
  [
    'a team’s own questions',
    [...template('outcomes'), own('dose', 'arm'), own('instrument', 'outcome'), own('remark', 'result')],
    'design arm dose outcome instrument',
  ],
];

for (const [name, questions, ids] of COUNTABLE)
  test(`“Count by” offers what describes a study: ${name}`, () =>
    assert.equal(
      axisOptions(questions)
        .map(([id]) => id)
        .join(' '),
      `${ids} year of publication`,
    ));

test('the question of a stored count stays on offer', () =>
  assert.ok(axisOptions(formOf('trials'), { questionId: 'q1' }).some(([, label]) => label === 'Results: Q1')));

const BOTH: Exportable = {
  analyses: [
    ['a', 'Death'],
    ['b', 'Pain'],
  ],
  forms: [['f', 'Data']],
};

test('an outside result starts with the first export that the review has', () => {
  assert.deepEqual(withDefaults({}, BOTH), { export: 'network', analysisId: 'a' });
  assert.deepEqual(withDefaults({ export: 'results' }, BOTH), { export: 'results', formId: 'f' });
  assert.deepEqual(withDefaults({ export: 'rows', analysisId: 'b' }, BOTH), { export: 'rows', analysisId: 'b' });
  assert.deepEqual(exportsOf({ ...BOTH, analyses: [] }), ['results']);
  assert.equal(withDefaults({}, { analyses: [], forms: [] }), undefined);
});

test('its name follows its source', () => {
  assert.equal(defaultName({ export: 'network', analysisId: 'b' }, BOTH), 'Network meta-analysis: Pain');
  assert.equal(defaultName({ export: 'results', formId: 'f' }, BOTH), 'Further analysis: Data');
});
