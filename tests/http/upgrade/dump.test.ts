import assert from 'node:assert/strict';
import { assertKeepsCells } from '../support/added_columns.js';
import { archive } from '../support/archive.js';
import { Caller } from '../support/caller.js';
import { Chain } from '../support/chain.js';
import { deleteProject, dump, load } from '../support/dump.js';
import { assertHolds, pdf, upload } from '../support/full_texts.js';
import { linked } from '../support/members.js';
import { body } from '../support/screening.js';
import { since, testUpgrade, upgrade } from '../support/upgrade.js';

testUpgrade(
  'a project is dumped and loaded, and its review.zip keeps its tables',
  { from: since('0.3.0') },
  async ({ daemon }) => {
    const chain = await Chain.ready(daemon, 2),
      { review } = chain,
      study = review.studies[0]!,
      report = pdf(400_000);
    await body(upload(review, review.admin, study, report, 'name=M%C3%BCller.pdf'));
    await chain.include(study);
    await chain.extract(chain.ada, study, 'complete');
    const flags = ['--files', '--as-of', (await archive(review)).manifest.cut.asOf];
    const released = await archive(review, ...flags);
    await upgrade(daemon);
    const file = dump(review);
    deleteProject(review);
    load(daemon, file, 0, '--keep-members');
    const loaded = await archive(review, ...flags);
    for (const [name, table] of Object.entries(released.versioned)) assertKeepsCells(loaded.versioned[name]!, table);
    for (const [name, ...columns] of [
      ['files.csv', 'study/id', 'name', 'sha256'],
      ['references.csv', 'studyId', 'title'],
      ['people.csv', 'reviewer/id', 'alias', 'roles'],
    ] as const)
      assert.deepEqual(loaded.cells(name, ...columns), released.cells(name, ...columns));
    await assertHolds(review, study, report);
    await chain.extract(chain.ben, study, 'complete');
  },
);

testUpgrade(
  'accounts are linked in an old project, and while loading an old dump',
  { from: since('0.4.0'), fromEach: true },
  async ({ daemon }) => {
    const chain = await Chain.ready(daemon, 1),
      { review, ada } = chain;
    await chain.include(review.studies[0]!);
    await chain.extract(ada, review.studies[0]!, 'complete');
    const file = dump(review),
      account = new Caller(daemon);
    await upgrade(daemon);
    const session = await body(ada.get(review.session()));
    assert.deepEqual(await body((await linked(review, ada)).get(review.session())), session);
    deleteProject(review);
    load(daemon, file, 0, '--member', `${ada.id}=${account.id}`);
    assert.deepEqual(await body(account.get(review.session())), session);
  },
);
