// How merges and splits affect gold and identifier matching.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { fileOf } from './support/bulk.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { choose, reconcile, taskPath } from './support/gold.js';
import { answers, merge, read, split } from './support/merging.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

test('gold that drew on a split-off study is not exported until it is reconciled again', async () => {
  const review = await Review.ready(daemon, 3),
    [a, b, c] = review.studies as [string, string, string];
  const submit = async (study: string, participants: number) =>
    body(
      (await review.member('reviewer')).post(
        `${review.session(study)}/complete`,
        review.body({ randomised: false, participants }),
      ),
    );
  const gold = async (query = '') =>
    parseRecords(await answers(review, `?gold=true${query}`)).map((row) => row['participants']);
  await submit(a, 1);
  await submit(b, 2);
  for (const study of [b, c]) await merge(review, study, a);
  await reconcile(review.admin, taskPath(review), choose({ participants: 2 }));
  await split(review, c);
  assert.deepEqual(await gold(), ['2']);
  const [{ stamp }] = (await read(review, `studies/${c}/lifecycle`)).items;
  await split(review, b);
  assert.deepEqual([await gold(), await gold(`&asOf=${stamp}`)], [[], ['2']]);
  assert.equal((await body(review.admin.get(`${taskPath(review)}/gold`))).outdated, true);
  await submit(a, 1);
  await reconcile(review.admin, taskPath(review), choose({}));
  assert.deepEqual(await gold(), ['1']);
  await verified(review);
});

test('a row with identifiers of a primary and its alias matches the primary, until they are split', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review,
    row = { doi: '10.1000/a', pmid: '7' };
  await review.addStudies([{ doi: row.doi }, { pmid: row.pmid }]);
  const [a, b] = review.studies as [string, string],
    add = () => admin.post(`${path}/studies/batch`, { studies: [row] });
  for (const [primary, alias] of [
    [a, b],
    [b, a],
  ] as const) {
    await merge(review, alias, primary);
    assert.equal((await body(add())).rows[0].studyId, primary);
    assert.equal((await body(admin.finish(`${path}/imports`, fileOf('doi,pmid\n10.1000/a,7\n')))).counts.matched, 1);
    await split(review, alias);
    assert.match((await add()).text, /matchesTwoStudies/);
  }
  await verified(review);
});

test('a merge is refused while any form has gold on the duplicate alone', async () => {
  const review = await Review.ready(daemon, 2, { target: 1 }),
    [a, b] = review.studies as [string, string];
  const second = await review.addForm({ target: 1 });
  async function publish(study: string, { form, stage }: { form: string; stage: string }) {
    await body(
      (await review.member('reviewer')).post(
        `${review.session(study, form)}/complete`,
        review.body({ randomised: false }, { stage }),
      ),
    );
    await reconcile(review.admin, `${review.path}/studies/${study}/forms/${form}`, choose({}));
  }
  const refusal = async () => (await review.admin.post(`${review.path}/studies/${b}/merge`, { into: a })).json.detail;
  await publish(b, second);
  assert.match(await refusal(), /other direction/);
  await publish(a, review);
  const { name } = await body(review.admin.get(`${review.path}/forms/${second.form}`));
  assert.match(await refusal(), new RegExp(`"${name}". Finalise that form`));
  await publish(a, second);
  await merge(review, b, a);
});

test('a split with more resolutions than its event holds is refused, until another duplicate is split off', async () => {
  const review = await Review.ready(daemon, 24, { target: 20 }),
    [primary, ...aliases] = review.studies as [string, string, string];
  const reviewers = await Promise.all(Array.from({ length: 20 }, () => review.member('reviewer')));
  for (const reviewer of reviewers)
    for (const study of aliases)
      await body(reviewer.post(`${review.session(study)}/save`, review.body({ randomised: false })));
  for (const study of aliases) await merge(review, study, primary);
  assert.equal(
    (await review.admin.post(`${review.path}/studies/${aliases[0]}/split`, {})).json.outcome,
    'SizeLimitExceeded',
  );
  await split(review, aliases[1]);
  await split(review, aliases[0]);
});
