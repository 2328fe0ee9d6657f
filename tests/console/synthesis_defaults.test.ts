// What the editors of counts and scripts offer.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axisOptions } from '../../web/src/pages/analyses/counts/draft.js';
import {
  defaultName,
  inputsFor,
  newInput,
  startersOf,
  type Exportable,
} from '../../web/src/pages/analyses/scripts/inputs.js';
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

test('a script begins with an input that its starter reads', () => {
  const rows = { name: 'rows', export: 'rows', analysisId: 'b' } as const;
  assert.deepEqual(inputsFor('pairwise', [], BOTH), [{ ...rows, analysisId: 'a' }]);
  assert.deepEqual(inputsFor('network', [rows], BOTH), [{ name: 'network', export: 'network', analysisId: 'b' }]);
  assert.deepEqual(inputsFor('diagnostic', [rows], BOTH), [{ name: 'results', export: 'results', formId: 'f' }]);
  assert.deepEqual(inputsFor('blank', [rows], BOTH), [rows]);
  assert.equal(newInput('rows', BOTH, [rows]).name, 'rows_2');
  assert.deepEqual(startersOf({ ...BOTH, analyses: [] }), ['diagnostic', 'blank']);
});

test('its name follows its starter and first input', () => {
  assert.equal(
    defaultName('network', [{ name: 'n', export: 'network', analysisId: 'b' }], BOTH),
    'Network meta-analysis: Pain',
  );
  assert.equal(defaultName('blank', [{ name: 'r', export: 'results', formId: 'f' }], BOTH), 'Further analysis: Data');
});
