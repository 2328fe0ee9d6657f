// Release 0.9.0 guessed Windows-1252.
import assert from 'node:assert/strict';
import { fileOf } from '../support/bulk.js';
import { newKey } from '../support/caller.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade } from '../support/upgrade.js';

testUpgrade(
  'the retry of an import whose encoding was guessed gives its receipt',
  { from: ['0.9.0'] },
  async ({ daemon }) => {
    const { admin, path } = await Review.create(daemon);
    const sheet = 'Study,Outcome,logOR,SE\nM\xfcller 2019,Pain,0.2,0.1\nLund 2020,Pain,0.4,0.3\n';
    const answers = encodeURIComponent(JSON.stringify([{ id: 'direction', value: 'lower' }]));
    const imports = [
      { route: `${path}/imports`, text: 'title\nM\xfcller on zinc\n' },
      { route: `/v1/project-imports?answers=${answers}`, text: sheet },
    ].map(({ route, text }) => ({ route, request: { ...fileOf(Buffer.from(text, 'latin1')), key: newKey() } }));
    const send = () =>
      Promise.all(imports.map(async ({ route, request }) => (await body(admin.finish(route, request))).id));
    const ids = await send();

    await upgrade(daemon);
    assert.deepEqual(await send(), ids);
    assert.equal((await body(admin.get(`${path}/studies`))).items[0].title, 'Müller on zinc');
    for (const { route, request } of imports)
      await admin.refused('ValidationFailed', 'POST', route, { ...request, key: newKey() });
  },
);
