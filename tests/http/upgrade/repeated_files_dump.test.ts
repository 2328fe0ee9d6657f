// A dump in which an earlier release counted a file twice.
import { setTimeout } from 'node:timers/promises';
import { activate } from '../support/activation.js';
import { deleteProject, dump, load } from '../support/dump.js';
import { read } from '../support/merging.js';
import { Review } from '../support/review.js';
import { expectSources, search } from '../support/sources.js';
import { testUpgrade, upgrade } from '../support/upgrade.js';

type Count = { key: string };

testUpgrade(
  'a repeated file counts once when its dump is loaded',
  { from: ['0.9.0'], timeout: 40_000 },
  async ({ daemon }) => {
    const review = await Review.create(daemon);
    const duplicates = async () =>
      (await read(review, 'prisma')).flow.counts.find(({ key }: Count) => key === 'duplicates').n;
    await search(review, 'Embase', [1, 2, 3]);
    await search(review, 'Embase', [1, 2, 3]);
    const file = dump(review);
    await upgrade(daemon);
    await activate(daemon);
    while ((await duplicates()) > 0) await setTimeout(20); // so the activation's job has ended
    deleteProject(review);

    load(daemon, file, 0, '--keep-members');

    while ((await duplicates()) > 0) await setTimeout(20);
    await expectSources(review, { Embase: 3 });
  },
);
