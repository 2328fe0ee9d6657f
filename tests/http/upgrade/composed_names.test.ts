// A release cut names at their commas. What it stored is still read that way, so its totals stay.
import assert from 'node:assert/strict';
import { activate } from '../support/activation.js';
import { pooled } from '../support/analyses.js';
import { counts, Meanings, means, questionsOf, type Listed } from '../support/meaning.js';
import { ask } from '../support/outcome-form.js';
import { republish } from '../support/publishing.js';
import { since, testUpgrade, upgrade, verified } from '../support/upgrade.js';

const death: Listed = { id: 'a', label: 'Death', outcome: { type: 'events' } };
const pain = (unit: string): Listed => ({ id: 'p', label: 'Pain', outcome: { type: 'meanSd', unit } });

testUpgrade(
  'a comma in a subgroup of a release nests it, until it is finalised after the activation',
  { from: since('0.9.0') },
  async ({ daemon }) => {
    const subgroups = ['Grade 1', 'Grade 1,5'];
    const tables = subgroups.map((subgroup, at) => counts({ listed: 'a', subgroup }, 20 + at, 10));
    const study = { arms: ['Drug', 'Placebo'], tables };
    const made = await Meanings.of(daemon, [death], [study], [ask('subgroup', 'text', 'outcome')]);
    await made.sortArms(['Drug'], ['Placebo']);
    const results = subgroups.map((subgroup) => `Death, 1 year, ${subgroup}, events`);
    const id = await made.analyse('Death', 'RR', { choices: [{ studyId: made.review.studies[0], results }] });
    const reason = async () => (await pooled(made.review, id)).studies[0]!.reason;
    assert.equal(await reason(), 'needsChoice');

    await upgrade(daemon);
    assert.equal(await reason(), 'needsChoice');
    // The release may still take the store over, and must find the same totals.
    await made.correct(0, { events: { 21: 22 } });
    assert.equal(await reason(), 'needsChoice');

    await activate(daemon);
    assert.equal(await reason(), 'needsChoice');
    await made.correct(0, { events: { 22: 23 } });
    assert.equal(await reason(), undefined);
    await verified(made.review);
  },
);

testUpgrade(
  'a result that was chosen under a release follows a corrected unit and a rename',
  { from: since('0.9.0') },
  async ({ daemon }) => {
    const tables = ['Left', 'Right'].map((subgroup, at) => means({ listed: 'p', subgroup }, 30 + at, 40));
    const questions = [ask('subgroup', 'text', 'outcome')];
    const made = await Meanings.of(daemon, [pain('cm')], [{ arms: ['Drug', 'Placebo'], tables }], questions);
    await made.sortArms(['Drug'], ['Placebo']);
    const choices = [{ studyId: made.review.studies[0], results: ['Pain, 1 year, Right, means, cm'] }];
    const id = await made.analyse('Pain', 'MD', { unit: 'cm', choices });

    await upgrade(daemon);
    const corrected = questionsOf([{ ...pain('mm'), label: 'Ache' }], questions);
    await republish(made.review, corrected, { correctedUnits: ['p'] });
    const { analysis, rows } = await pooled(made.review, id);
    assert.deepEqual(analysis.definition.choices![0]!.results, ['Ache, 1 year, Right, means, mm']);
    assert.equal(Number(rows[0]!.estimate), -9);
  },
);
