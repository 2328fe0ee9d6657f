import assert from 'node:assert/strict';
import { pooled } from '../support/analyses.js';
import type { Schemas } from '../support/caller.js';
import { expectFlow } from '../support/flow.js';
import { hazardRatio, Meanings, questionsOf, type Listed } from '../support/meaning.js';
import { Rated } from '../support/rated.js';
import { Review } from '../support/review.js';
import { since, testUpgrade, upgrade, verified } from '../support/upgrade.js';
import { labels, Published, stepsOf } from '../support/versions.js';

testUpgrade(
  'a frozen report keeps its bytes, and serves as the previous version',
  { from: since('0.5.0'), timeout: 120_000 },
  async ({ daemon }) => {
    const published = await Published.of(daemon, [43, 37, 36], { model: 'inverseVariance' });
    const { review, get, post, text } = published;
    const { id } = await post('prisma/reports', { name: 'Published' });
    const files = () => Promise.all(['', '.svg', '.csv'].map((format) => text(`prisma${format}?report=${id}`)));
    const frozen = await files();
    const then = (await pooled(review, published.analysis)).pooled!;
    await published.exclude(review.studies[0]!);
    await upgrade(daemon);

    await post('update', { versionId: id });
    await published.add(33);
    assert.deepEqual(await files(), frozen);
    await expectFlow(review, { previous_studies: 3, dropped_studies: 1, new_studies: 1, total_studies_ma: 3 });
    const content: Schemas['VersionContent'] = await get(`versions/${id}/content`);
    assert.deepEqual([content.recomputed, content.analyses[0]!.pooled!.interval], [true, then.interval]);
    const changes = await published.changes(id);
    assert.deepEqual(labels(changes.dropped), ['Author0 2000: Not randomised']);
    assert.deepEqual(
      stepsOf(changes.analyses[0]!).map(([kind]) => kind),
      ['dropped', 'added'],
    );
    assert.equal(changes.analyses[0]!.shift, 'noLongerHoldsNoEffect');
    assert.match(changes.notes.join(' '), /results were recomputed/);
    await published.save('Update');
    await verified(review);
  },
);

testUpgrade(
  "a release's version keeps its bytes, and its conclusions are compared",
  { from: since('0.6.0'), fromEach: true, timeout: 120_000 },
  async ({ daemon, release }) => {
    const published = await Published.of(daemon, [30, 33, 36], { model: 'inverseVariance', better: 'lower' });
    const rated = await Rated.of(published, { importantDifference: '5' });
    const id = await published.save('Published');
    const files = () =>
      Promise.all(['content', 'manuscript.md'].map((file) => published.text(`versions/${id}/${file}`)));
    const saved = await files();
    await upgrade(daemon);

    const values = (query = ''): Promise<Schemas['ReviewValues']> => published.get(`exports/values.json${query}`);
    const totals = ({ results }: Schemas['ReviewValues']) =>
      results
        .filter(({ kind }) => kind !== 'model')
        .map(({ id, estimate, participants }) => [id, estimate, participants]);
    assert.deepEqual(totals(await values(`?version=${id}`)), totals(await values()));
    assert.equal((await values(`?version=${id}`)).results.find(({ main }) => main)?.studies, 3);
    const same = await published.changes(id);
    assert.deepEqual([same.conclusions, same.unchangedConclusions], [undefined, 1]);
    if (release === '0.6.0')
      assert.match(same.conclusionsNote!, /conclusions of “Published” were derived from its data/);
    else assert.equal(same.conclusionsNote, undefined);
    await published.redefine({ better: 'higher' });
    await rated.rate();
    const [change] = (await published.changes(id)).conclusions!;
    assert.deepEqual(change!.parts, ['direction']);
    const { statement, resultKeys, ...before } = change!.before!;
    const derived = { intervention: 'Drug', comparator: 'Placebo', outcome: 'Pain at 8 weeks', time: '8 weeks' };
    assert.deepEqual(before, {
      direction: 'benefit',
      size: 'important',
      certainty: 'high',
      ...(release !== '0.7.0' && derived),
      ...(['0.6.0', ...since('0.9.0')].includes(release) && { lastTime: '8 weeks' }),
    });
    assert.equal(resultKeys?.length, release === '0.7.0' ? undefined : 3);
    if (release === '0.6.0') assert.equal(statement, undefined);
    else assert.ok(saved[0]!.includes(`"${statement}"`), 'the words are those that the release saved');
    assert.equal(change!.beforeText, `${statement ?? 'An important favourable difference.'} High certainty.`);
    assert.deepEqual(await files(), saved);
    assert.doesNotMatch(await published.text(`versions/${id}/review.html`), /later release/);
    await verified(published.review);
  },
);

testUpgrade(
  'a hazard ratio that 0.6.0 saved keeps its bytes, and its page and parts say that it may be reversed',
  { from: since('0.6.0'), timeout: 120_000 },
  async ({ daemon, release }) => {
    const review = await Review.create(daemon);
    const survival: Listed = { id: 'os', label: 'Survival', outcome: { type: 'estimate', direction: 'higher' } };
    await review.addForm({ target: 1 }, questionsOf([survival]));
    const meanings = new Meanings(review, await review.member('reviewer'));
    // Release 0.6.0 cannot write a manuscript without a judged result.
    const more = { assessed: { instances: [{ assessed: 'Survival', biasOverall: 'Low' }] } };
    await meanings.add([{ arms: ['Drug', 'Placebo'], tables: [hazardRatio({ listed: 'os' }, 0.6)], more }]);
    await meanings.sortArms(['Drug'], ['Placebo']);
    await meanings.analyse('Survival', 'HR');
    const save = async (name: string): Promise<string> => `versions/${(await meanings.post('versions', { name })).id}`;
    const text = async (path: string) => (await review.admin.get(`${review.path}/${path}`)).text;
    const old = await save('Published');
    const files = () => Promise.all([text(`${old}/content`), text(`${old}/manuscript.md`)]);
    const saved = await files();
    await upgrade(daemon);

    const notice = /A later release corrected an error.* call a benefit harmful/;
    const noticesOf = async (version: string) => [
      notice.test(await text(`${version}/review.html`)),
      notice.test((await meanings.get(`${version}/manuscript-parts.json`)).correction ?? ''),
    ];
    assert.deepEqual(await noticesOf(old), [release === '0.6.0', release === '0.6.0']);
    assert.deepEqual(await noticesOf(await save('Corrected')), [false, false]);
    assert.deepEqual(await files(), saved);
    await verified(review);
  },
);
