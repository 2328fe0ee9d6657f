// An update compares conclusions first, and its amendments are net differences.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { stateKind } from './support/grade.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { amendmentsOf } from './support/protocol.js';
import { Rated } from './support/rated.js';
import { Published } from './support/versions.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

/** Pain is 7 points lower with the drug, and 5 points matter. */
async function updating() {
  const published = await Published.of(daemon, [30, 33, 36], { model: 'inverseVariance', better: 'lower' });
  await stateKind(published.review);
  const rated = await Rated.of(published, { importantDifference: '5' });
  const version = await published.save('Published');
  await published.post('update', { versionId: version });
  const section = async () => textOf(await manuscriptOf(published.review), 'changes');
  return { published, rated, version, section, changes: () => published.changes(version) };
}

test('a version stores its conclusions, and the same ones are unchanged', async () => {
  const { published, version, changes, section } = await updating();
  const content: Schemas['VersionContent'] = await published.get(`versions/${version}/content`);
  const { resultKeys, ...conclusion } = content.findings[0]!.rows[0]!.conclusion!;
  assert.equal(resultKeys!.length, 3);
  assert.deepEqual(conclusion, {
    direction: 'benefit',
    size: 'important',
    certainty: 'high',
    statement: 'Pain at 8 weeks (Drug versus Placebo): the intervention reduces (improves) measures of [outcome].',
    intervention: 'Drug',
    comparator: 'Placebo',
    outcome: 'Pain at 8 weeks',
    time: '8 weeks',
    lastTime: '8 weeks',
  });
  const { conclusions, unchangedConclusions } = await changes();
  assert.deepEqual([conclusions, unchangedConclusions], [undefined, 1]);
  assert.match(await section(), /^One conclusion is unchanged\./);
});

test('a changed direction comes first, before and after the rating is confirmed', async () => {
  const { published, rated, changes, section } = await updating();
  await published.redefine({ better: 'higher' });
  const outdated = await changes();
  assert.deepEqual(outdated.conclusions![0]!.parts, ['direction']);
  assert.equal(
    outdated.conclusions![0]!.afterText,
    'An important unfavourable difference. That size follows from the smallest important effect alone, because the rating is outdated.',
  );
  assert.equal(outdated.analyses[0]!.status, 'changed');
  assert.match(outdated.analyses[0]!.warning!, /^Higher values now count as better/);
  const [{ summary, before, after }] = outdated.amendments as [Schemas['Amendment']];
  assert.match(summary, /was changed in its direction of benefit\.$/);
  assert.deepEqual([before, after], ['Better: lower', 'Better: higher']);

  await rated.rate();
  const text = await section();
  assert.match(text, /^One conclusion differs from the previous version\./);
  assert.match(
    text,
    /changed in direction\. Before: .* reduces \(improves\) measures of \[outcome\]\. High certainty\. Now: .* reduces \(worsens\) measures of \[outcome\]/,
  );
  assert.doesNotMatch(text, /unchanged/);
  const second = await published.save('Update');
  assert.match(await published.text(`versions/${second}/review.html`), /changed in direction\. Before: /);
});

test('a changed threshold, size, certainty or sentence changes the conclusion', async () => {
  const { published, rated, version, changes } = await updating();
  const parts = async (from = version) => (await published.changes(from)).conclusions?.map((each) => each.parts);
  await rated.edit({ importantDifference: '10' });
  await rated.rate();
  assert.deepEqual(await parts(), [['size']]);
  assert.match((await changes()).conclusions![0]!.afterText!, /makes little or no difference/);

  await rated.edit({ importantDifference: '5' });
  await rated.rate({ size: 'small' });
  assert.equal(await parts(), undefined);
  const small = await published.save('Small');
  await rated.rate({ size: 'large' }, { imprecision: [1, 'Few participants'] });
  assert.deepEqual(await parts(small), [['size', 'certainty']]);
  await rated.rate({ size: 'small', statement: 'The drug is harmful.' });
  assert.deepEqual(await parts(small), [['wording']]);
  await rated.rate({}, { imprecision: [3, 'Very few participants'] });
  assert.deepEqual(await parts(small), [['certainty']]);
});

test('a conclusion without a size or a direction is compared by its sentence', async () => {
  const published = await Published.of(daemon, [30, 33, 36], { model: 'inverseVariance' });
  await stateKind(published.review);
  const rated = await Rated.of(published, {});
  const version = await published.save('Published');
  const compared = async () => {
    const { conclusions, unchangedConclusions } = await published.changes(version);
    return [conclusions?.map(({ parts }) => parts), unchangedConclusions];
  };
  assert.deepEqual(await compared(), [undefined, 1]);

  await rated.rate({ size: 'trivial' });
  assert.deepEqual(await compared(), [[['statement']], undefined]);

  await published.add(90);
  await rated.rate();
  assert.deepEqual(await compared(), [[['statement']], undefined]);
});

test('a conclusion whose row is removed is no longer drawn', async () => {
  const { published, rated, section } = await updating();
  await published.post(`grade-tables/${rated.table}/delete`, { baseVersion: 1 });
  assert.match(await section(), /: no longer drawn\. Before: Pain .*: the intervention reduces/);
});

test('a version makes a plan of its analyses, and undone settings are no amendments', async () => {
  const published = await Published.of(daemon, [30, 33], { model: 'inverseVariance' });
  const { review, get, post } = published;
  const { definition } = (await get('analyses')).items[0];
  await published.redefine({ model: 'reml' });
  const version = await published.save('Published');
  await published.redefine({ model: 'inverseVariance' });
  await published.redefine({ measure: 'SMD' });
  await published.redefine({ measure: 'MD' });
  await post('analyses', { definition: { ...definition, name: 'Later' } });
  const expected = [
    `The analysis “${definition.name}” was changed in its statistical model.`,
    'The analysis “Later” was added.',
  ];
  assert.deepEqual(await amendmentsOf(review), expected);
  assert.deepEqual(
    (await published.changes(version)).amendments.map(({ summary }) => summary),
    expected,
  );
});
