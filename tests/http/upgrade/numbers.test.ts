// Release 0.9.0 kept an analysis's number, an import's exclusions and a reference's retraction only as words.
import assert from 'node:assert/strict';
import { activate } from '../support/activation.js';
import { redefine } from '../support/analyses.js';
import { importFile, revManFile, WITH_EXCLUSION } from '../support/revman.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';
import { Published } from '../support/versions.js';

testUpgrade('imported analyses keep their numbers and exclusions', { from: ['0.9.0'] }, async ({ daemon }) => {
  const { review, get } = await importFile(daemon, revManFile(WITH_EXCLUSION));
  const paper = async () => (await review.admin.get(`${review.path}/exports/manuscript.md`)).text;
  await upgrade(daemon);
  assert.match(await paper(), /Analysis 1\.1\. Mortality.*leaves out Berg 1992.*Analysis 3\.1\. Stroke/s);
  await redefine(review, (await get('/analyses')).items[0].id, { name: '2.5 mg' });
  assert.match(await paper(), /Analysis 1\.1\. 2\.5 mg.*leaves out Berg 1992.*Analysis 3\.1\. Stroke/s);
  await activate(daemon);
  const { id, version, definition } = (await get('/analyses')).items[2];
  await body(review.admin.post(`${review.path}/analyses/${id}`, { baseVersion: version, definition, number: '1.2' }));
  assert.match(await paper(), /Analysis 1\.2\. Stroke/);
  assert.doesNotMatch(await paper(), /3\.1 Stroke/);
  await verified(review);
});

testUpgrade('a number that was typed in a name stays, and prints once', { from: ['0.9.0'] }, async ({ daemon }) => {
  const { review, get } = await importFile(daemon, revManFile(WITH_EXCLUSION));
  const definition = { ...(await get('/analyses')).items[0].definition, name: '1.2 Odds of death', measure: 'OR' };
  await body(review.admin.post(`${review.path}/analyses`, { definition }));
  await upgrade(daemon);
  const { text } = await review.admin.get(`${review.path}/exports/manuscript.md`);
  assert.deepEqual(text.match(/(?<=^#+ Analysis )[\d.]+ \w+/gm), [
    '1.1. Mortality',
    '1.2. Odds',
    '2.1. Mortality',
    '3.1. Stroke',
  ]);
});

testUpgrade('a version’s page marks a retracted reference once', { from: ['0.9.0'] }, async ({ daemon }) => {
  const published = await Published.of(daemon, [30, 33]);
  const { review, get, post, text } = published;
  const study = `studies/${review.studies[0]}`;
  const { metadataVersion } = await get(study);
  await post(`${study}/correction`, { metadataVersion, set: { retraction: 'By the journal' } });
  const old = await published.save('Before the upgrade');
  await upgrade(daemon);
  for (const version of [old, await published.save('After it')]) {
    const references = /<ol class="references">.*?<\/ol>/s.exec(await text(`versions/${version}/review.html`))![0];
    assert.equal(references.match(/>[^<]*Retracted/g)?.length, 1);
    assert.doesNotMatch(references, /Retracted\.<\/bdi>/);
  }
});
