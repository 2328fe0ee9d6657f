// The studies list with its filters, and tags.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { newKey, type Caller, type Schemas } from './support/caller.js';
import { Chain } from './support/chain.js';
import { Daemon } from './support/daemon.js';
import { approve } from './support/gold.js';
import { merge, split } from './support/merging.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function list(review: Review, query: string, caller = review.admin): Promise<Schemas['StudyView'][]> {
  const items: Schemas['StudyView'][] = [];
  for (let cursor = ''; ;) {
    const page = await body(caller.get(`${review.path}/studies?${query}${cursor}`));
    items.push(...page.items);
    if (!page.next) return items;
    cursor = `&cursor=${page.next}`;
  }
}

test('filters follow the position of a study, and show only what the role may see', async () => {
  const chain = await Chain.ready(daemon, 4),
    { review, abstracts, fullText, ada, ben } = chain;
  const [done, dormant, waiting, excluded] = review.studies as [string, string, string, string];
  const finds = async (query: string, expected: string[], caller?: Caller) =>
    assert.deepEqual(
      (await list(review, `${query}&limit=1`, caller)).map(({ id }) => id).sort(),
      expected.sort(),
      query,
    );
  for (const study of [done, dormant]) await chain.include(study);
  await chain.screen(waiting, 'include');
  for (const study of [dormant, excluded]) await chain.screen(study, 'exclude');
  await finds(`stage=${fullText.stage}`, [done, waiting], ben);
  await finds(`stage=${fullText.stage}&outcome=Included`, [done]);
  await finds(`stage=${fullText.stage}&outcome=Pending`, [waiting]);
  await finds(`stage=${abstracts.stage}&outcome=Excluded`, [dormant, excluded]);
  await finds(`stage=${abstracts.stage}&vote=include`, [done, waiting], ada);
  await finds(`stage=${abstracts.stage}&vote=include`, [], ben);
  await finds(`stage=${fullText.stage}&vote=none`, [waiting], ada);
  await body(fullText.decide(ada, waiting, 'include', { unsure: true }));
  await finds(`stage=${fullText.stage}&vote=maybe`, [waiting], ada);
  await chain.screen(waiting, 'exclude');

  await finds(`stage=${review.stage}&gold=none`, [done]);
  for (const reviewer of [ada, ben]) await chain.extract(reviewer, done, 'complete');
  await approve(review);
  for (const [state, expected] of Object.entries({ none: [], any: [done], current: [done], queried: [] }))
    await finds(`stage=${review.stage}&gold=${state}`, expected);

  const positions = async (caller: Caller) =>
    (await body(caller.get(`${review.path}/studies/${dormant}?details=true`))).stages
      .map((stage: Schemas['StudyStageView']) => stage.position)
      .sort();
  assert.deepEqual([await positions(review.admin), await positions(ben)], [['excluded', 'excluded', 'open'], ['open']]);
  for (const query of [`stage=${fullText.stage}&outcome=Included`, `stage=${review.stage}&gold=any`])
    await ben.refused('Refused', 'GET', `${review.path}/studies?${query}`);
  for (const query of [
    `stage=${review.stage}&vote=none`,
    `stage=${review.stage}&state=ready&sort=year`,
    'q=a',
    'sort=year&cursor=00',
  ])
    await review.admin.refused('Malformed', 'GET', `${review.path}/studies?${query}`);
  await review.admin.refused('NotFound', 'GET', `${review.path}/studies?stage=${newKey()}`);

  await body(review.admin.post(`${review.path}/studies/${done}/remove`, { reason: 'Retracted' }));
  await finds(`stage=${fullText.stage}&outcome=Included`, []);
  await finds('removed=true', [done]);
});

test('pages are complete and in order when the index holds some studies and others just changed', async () => {
  const review = await Review.create(daemon),
    { admin, path } = review;
  const titleOf = (n: number) => `${n % 2 ? 'É' : 'e'}tude ${1000 + n}`,
    numbers = Array.from({ length: 620 }, (_, n) => n);
  await review.addStudies(numbers.map((n) => ({ title: titleOf(n), year: 1900 + (n % 100) })));
  await until('the listings', async () => !(await body(admin.get(`${path}/studies?sort=title&limit=1`))).indexing);
  await body(
    admin.post(`${path}/studies/${review.studies[0]}/correction`, {
      metadataVersion: 0,
      set: { title: 'Zinc', abstract: 'In toddlers.' },
    }),
  );
  const titles = async (query: string) => (await list(review, query)).map(({ title }) => title);
  const expected = [...numbers.slice(1).map(titleOf), 'Zinc'];
  assert.deepEqual(await titles('sort=title&limit=250'), expected);
  assert.deepEqual(await titles('descending=true&limit=250'), expected.reverse());
  assert.deepEqual(
    (await list(review, 'sort=year&limit=250')).map(({ year }) => year),
    numbers.map((n) => 1900 + (n % 100)).sort(),
  );
  await until('the search index', async () => !(await body(admin.get(`${path}/search?q=zinc`))).indexing);
  assert.deepEqual(await titles('query=toddlers'), ['Zinc']);

  const file = { text: 'title,doi\nA new trial,10.1/new\n', headers: { 'Content-Type': 'text/csv' } };
  for (const result of ['added', 'matched'])
    assert.deepEqual(
      await titles(`import=${(await body(admin.finish(`${path}/imports`, file))).id}`),
      ['A new trial'],
      result,
    );
  await verified(review);
});

test('a shared tag waits for the votes, a private one stays private, and both follow merges', async () => {
  const review = await Review.ready(daemon, 2),
    { admin, path } = review,
    [study, twin] = review.studies as [string, string];
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  const ada = await review.member('reviewer'),
    ben = await review.member('reviewer'),
    lead = await review.member('admin', 'reviewer');
  const at = (id: string) => `${path}/studies/${id}/tags`;
  const names = async (caller: Caller, url = at(study)) =>
    (await body(caller.get(url))).tags.map((tag: Schemas['TagView']) => tag.name);
  const tagged = async (caller: Caller, name: string) =>
    (await list(review, `tag=${name}`, caller)).map(({ id }) => id);
  await body(ada.post(at(study), { name: ' Animal ', shared: true }));
  await body(ada.post(at(study), { name: 'mine' }));
  assert.equal((await body(admin.get(`${path}/studies/${study}`))).version, 1);
  assert.deepEqual(
    [await names(ada), await names(admin), await names(ben), await names(lead)],
    [['Animal', 'mine'], ['Animal'], [], []],
  );
  assert.deepEqual(
    [
      await tagged(ada, 'MINE'),
      await tagged(admin, 'mine'),
      await tagged(admin, 'animal'),
      await tagged(ben, 'animal'),
    ],
    [[study], [], [study], []],
  );
  assert.deepEqual([await names(admin, `${path}/tags`), await names(ben, `${path}/tags`)], [['Animal'], []]);
  await body(screening.decide(ben, study, 'include'));
  assert.deepEqual(await names(ben), []);
  await body(screening.decide(ada, study, 'exclude'));
  assert.deepEqual(
    [await names(ben), await names(lead), await tagged(ben, 'animal')],
    [['Animal'], ['Animal'], [study]],
  );
  await body(ada.post(at(study), { name: 'animal' }));
  assert.deepEqual([await names(ben), await names(admin, `${path}/tags`)], [[], []]);

  await body(ada.post(at(twin), { name: 'twin', shared: true }));
  await body(ada.post(at(twin), { name: 'mine' }));
  await merge(review, twin, study);
  assert.deepEqual([await names(ada), await tagged(ada, 'twin')], [['animal', 'mine', 'twin'], [study]]);
  await ada.refused('NotFound', 'POST', at(twin), { body: { name: 'late' } });
  await body(ada.post(`${at(study)}/remove`, { name: 'mine' }));
  await split(review, twin);
  assert.deepEqual(
    [await names(ada), await names(ada, at(twin)), await names(ada, `${path}/tags`)],
    [['animal'], ['twin'], ['animal', 'twin']],
  );

  for (const step of ['remove', 'restore'])
    await body(admin.post(`${path}/studies/${twin}/${step}`, { reason: 'A slip' }));
  await body(admin.post(`${path}/members`, { investigatorId: ada.id, roles: [] }));
  await body(ada.ask('DELETE', `/v1/people/${ada.id}`));
  assert.deepEqual(await names(admin, at(twin)), ['twin']);
  await ben.refused('ValidationFailed', 'POST', at(study), { body: { name: ' ' } });
  await (await review.member('observer')).refused('Refused', 'POST', at(study), { body: { name: 'x', shared: true } });
  await verified(review);
});
