import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { importText, risOf, studiesOf } from '../support/references.js';
import { Review } from '../support/review.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade(
  'importing a file again fills in what was not read, and an earlier export keeps its bytes',
  { from: ['0.3.0'] },
  async ({ daemon }) => {
    const review = await Review.create(daemon),
      file = readFileSync('tests/fixtures/references/endnote_files.ris', 'utf8');
    const book = 'TY  - BOOK\nTI  - <i>Naps</i>\nPB  - Fjord\nER  - \n';
    await importText(review, book);
    const exported = await risOf(review),
      [study] = await studiesOf(review);
    await importText(review, file);
    await upgrade(daemon);
    const { counts } = await importText(review, book + file);
    assert.deepEqual([counts.added, counts.matched], [0, 3]);
    assert.equal((await studiesOf(review)).filter(({ retracted }) => retracted).length, 1);
    assert.match(await risOf(review), /TY {2}- BOOK/);
    assert.equal(await risOf(review, `?asOf=${String(study!['stamp'])}`), exported);
    await verified(review);
  },
);

testUpgrade(
  'importing a file again supplies the language, other fields, notices and preprints’ DOIs',
  { from: ['0.4.0'] },
  async ({ daemon }) => {
    const review = await Review.create(daemon),
      file = [
        'TI  - <i>Naps</i>\nUR  - https://www.biorxiv.org/content/10.1101/000001v1\nLA  - eng\nSN  - 1234-5678',
        'TI  - Honey\nAN  - PMID:7',
        'TI  - Notice\nN1  - Retraction of: Cough. PMID: 7',
      ]
        .map((lines) => `TY  - JOUR\n${lines}\nER  - \n`)
        .join('');
    await importText(review, file);
    const exported = await risOf(review);
    await upgrade(daemon);
    assert.equal(await risOf(review), exported);
    const { counts } = await importText(review, file),
      [honey, naps] = await studiesOf(review);
    assert.deepEqual(
      [counts.added, honey!['retracted'], naps!['doi'], naps!['language']],
      [0, true, '10.1101/000001', 'English'],
    );
    assert.match(await risOf(review), /SN {2}- 1234-5678/);
    await verified(review);
  },
);
