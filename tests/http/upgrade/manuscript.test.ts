import assert from 'node:assert/strict';
import { Extraction } from '../support/extraction.js';
import { expectFlow, importCsv } from '../support/flow.js';
import { approve } from '../support/gold.js';
import { manuscriptOf, textOf } from '../support/manuscript.js';
import { cells, exported } from '../support/results.js';
import { body } from '../support/screening.js';
import { since, testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade(
  'a review of a release gives the lists, characteristics and methods, and can be updated',
  { from: since('0.2.0'), timeout: 120_000 },
  async ({ daemon }) => {
    const made = await Extraction.done(daemon, 3),
      { review } = made;
    const file = async (name: string) => (await review.admin.get(`${review.path}/exports/${name}`)).text;
    await approve(review);
    await made.vote(2, 'exclude', made.fullTexts);
    await importCsv(review, 'title\nUnscreened\n', '?source=Embase');
    const report = await body(review.admin.post(`${review.path}/prisma/reports`, { name: 'Published' }));
    await upgrade(daemon);
    await expectFlow(review, { dbr_included: 2, dbr_excluded: 1 });
    assert.deepEqual(cells(await file('included-studies.csv'), 'Study', 'Report'), ['0 n.d.|Main', '1 n.d.|Main']);
    assert.deepEqual(cells(await file('excluded-studies.csv'), 'Study', 'Reports'), ['2 n.d.|1']);
    assert.deepEqual(cells(await exported(review, 'characteristics.csv'), 'Study', 'Participants', 'To check'), [
      '0 n.d.|100|',
      '1 n.d.|100|',
    ]);
    assert.match(
      await file('methods.txt'),
      /Embase \(n = 1\).*screened by one reviewer \(3 records\).*assessed by one reviewer \(3 reports\).*await a decision \(n = 1\).*by two reviewers \(2 studies\)/s,
    );
    assert.deepEqual(cells(await file(`excluded-studies.csv?previous=${report.id}`), 'Study'), []);
    assert.match(
      await file(`methods.txt?previous=${report.id}`),
      /carried over from the earlier version of the review \(n = 2\)/,
    );
    const manuscript = await manuscriptOf(review);
    assert.match(textOf(manuscript, 'flow'), /3 reports assessed for eligibility, 1 was excluded.*included 2 studies/);
    assert.match(textOf(manuscript, 'characteristics'), /\n0 n\.d\. \[1\] \| 100 \|/);
    assert.match(textOf(manuscript, 'registration'), /^\[Give the registration/);
    const checks = () => body(review.admin.get(`${review.path}/checks`)),
      { findings } = await checks();
    assert.deepEqual(
      findings.map(({ kind }: { kind: string }) => kind),
      ['duplicatesNotSearched', 'undecided', 'leftOut'],
    );
    await body(
      review.admin.post(`${review.path}/checks/accept`, { findingId: findings[2].id, reason: 'Excluded late' }),
    );
    assert.equal((await checks()).open, 2);
    await verified(review);
  },
);

testUpgrade(
  'a version of a release keeps its bytes, and its appendices are its supplement',
  { from: since('0.6.0'), timeout: 120_000 },
  async ({ daemon, release }) => {
    const { review } = await Extraction.done(daemon, 3);
    await approve(review);
    const { id } = await body(review.admin.post(`${review.path}/versions`, { name: 'Published' }));
    const file = async (name: string) => (await review.admin.get(`${review.path}/versions/${id}/${name}`)).text;
    const saved = [await file('content'), await file('manuscript.md')];
    await upgrade(daemon);
    const { paper, supplement } = JSON.parse(await file('manuscript-parts.json'));
    assert.match(textOf(paper, 'characteristics'), /\n0 n\.d\. \[1\] \| 100 \|/);
    const first = release === '0.7.0' ? 'Data collection process' : 'Search strategies';
    assert.equal(supplement.sections[0].title, `Appendix 1: ${first}`);
    assert.match(await file('manuscript.md?part=supplement'), /Table S1/);
    assert.deepEqual([await file('content'), await file('manuscript.md')], saved);
  },
);
