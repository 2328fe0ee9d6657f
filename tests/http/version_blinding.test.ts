// What saved versions, their changes and the amendments tell a blinded reader.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { Daemon } from './support/daemon.js';
import { AMENDMENT, hiddenVote } from './support/hidden_vote.js';
import { merge, split } from './support/merging.js';
import { read, settled } from './support/publishing.js';
import { Review } from './support/review.js';
import { differences, walk } from './support/route_walk.js';
import { body, Screening } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const FILES = ['content', 'manuscript.md', 'manuscript.md?part=supplement', 'manuscript-parts.json', 'review.html'];

test('no route tells an Include from an Exclude, even after the lead has filled the cache', async () => {
  async function seenAfter(verdict: 'include' | 'exclude', hasEarlier: boolean) {
    const { review, ada, study, earlier, version, post } = await hiddenVote(daemon, verdict, { hasEarlier });
    await post('update', { versionId: version });
    await settled(review);
    await until('the search index', async () => !(await read(review, '/search?q=aspirin')).indexing);
    await until('the stored totals', async () => (await read(review, '/overview')).complete);
    const ids = (earlier ? [earlier, version] : [version]).map((id) => ({
      project: review.project,
      study,
      version: id,
      report: id,
    }));
    await walk(daemon, review.admin, ids);
    return walk(daemon, ada, ids);
  }
  for (const hasEarlier of [false, true])
    assert.deepEqual(differences(await seenAfter('include', hasEarlier), await seenAfter('exclude', hasEarlier)), []);
});

test('a version is hidden until the reader has voted, and her vote is independent', async () => {
  const { review, screening, study, ada, earlier, version, get } = await hiddenVote(daemon, 'include', {
    hasEarlier: true,
  });
  const paths = FILES.map((file) => `versions/${version}/${file}`);
  for (const path of paths) {
    assert.match((await get(review.admin, path)).text, AMENDMENT);
    assert.equal((await get(ada, path)).json?.reason, 'blinded');
  }
  assert.equal((await get(ada, `exports/values.json?version=${version}`)).json?.reason, 'blinded');
  assert.equal((await get(ada, `versions/${version}`)).json.digest, undefined);
  assert.equal((await get(ada, `versions/${earlier}/content`)).status, 200);

  await body(screening.decide(ada, study, 'include'));
  for (const path of [...paths, 'versions'])
    assert.equal((await get(ada, path)).text, (await get(review.admin, path)).text);
  assert.doesNotMatch((await get(ada, 'exports/decisions.csv?exposure=true')).text, /informed|unknown/);
});

test('a version stays hidden if the stage has lost its form since the vote', async () => {
  for (const verdict of ['include', 'exclude'] as const) {
    const { review, screening, ada, get, post } = await hiddenVote(daemon, verdict);
    const { version } = await read(review, `/stages/${screening.stage}`);
    await body(
      review.admin.finish(`${screening.path}/settings`, { body: { baseVersion: version, clear: ['formId'] } }),
    );
    await settled(review);
    const { id } = await post('versions', { name: 'Without the form' });
    assert.equal((await get(ada, `versions/${id}/content`)).json?.reason, 'blinded');
  }
});

test('asking for the study shows the version, and later votes do not hide it again', async () => {
  const { review, screening, study, ada, ben, version, get } = await hiddenVote(daemon, 'include');
  await body(ada.post(`${review.path}/disclosures`, { stage: screening.stage, study }));
  await review.addStudies([{ title: 'Heparin' }]);
  await body(screening.decide(ben, review.studies[1]!, 'include'));
  assert.match((await get(ada, `versions/${version}/content`)).text, AMENDMENT);
});

test('a reconciler who becomes a reviewer no longer gets the cached version', async () => {
  const { review, version, get, post } = await hiddenVote(daemon, 'include');
  const cy = await review.member('reconciler');
  assert.match((await get(cy, `versions/${version}/content`)).text, AMENDMENT);
  await post('members', { investigatorId: cy.id, roles: ['reconciler', 'reviewer'] });
  assert.equal((await get(cy, `versions/${version}/content`)).json.reason, 'blinded');
});

test('a blinded author reads her own version', async () => {
  const { review, ada, get } = await hiddenVote(daemon, 'include');
  const { id } = await body(ada.post(`${review.path}/versions`, { name: 'Mine' }));
  assert.match(JSON.stringify(await body(get(ada, `versions/${id}/content`))), AMENDMENT);
});

test('after a version, the changes list the amendment for everybody, whatever the vote', async () => {
  for (const verdict of ['include', 'exclude'] as const) {
    const { review, ada, earlier, version, get } = await hiddenVote(daemon, verdict, { hasEarlier: true });
    for (const query of ['', `?to=${version}`])
      for (const person of [review.admin, ada])
        assert.match((await get(person, `versions/${earlier}/changes${query}`)).text, AMENDMENT);
  }
});

test('the versions follow the vote through a merge and a split', async () => {
  const { review, screening, study, ada, version, get, post } = await hiddenVote(daemon, 'include');
  await review.addStudies([{ title: 'Heparin' }]);
  const primary = review.studies[1]!;
  await merge(review, study, primary);
  const merged = await post('versions', { name: 'Merged' });
  const paths = [`versions/${version}/content`, `versions/${merged.id}/content`];
  const shown = () => Promise.all(paths.map(async (path) => AMENDMENT.test((await get(ada, path)).text)));
  assert.deepEqual(await shown(), [false, false]);
  await split(review, study);
  assert.deepEqual(await shown(), [false, false]);
  await merge(review, study, primary);
  await body(screening.decide(ada, primary, 'include'));
  assert.deepEqual(await shown(), [true, true]);
});

test('in a stage without a form, a version is hidden once its agreement counts hidden votes', async () => {
  const review = await Review.ready(daemon, 1);
  const { admin, path } = review;
  const screening = await Screening.add(review, { agreement: { mode: 'majority', reviewers: 5 } });
  const ada = await review.member('admin');
  for (const status of [200, 409]) {
    await body(screening.decide(await review.member('reviewer'), review.studies[0]!, 'include'));
    const { id } = await body(admin.post(`${path}/versions`, { name: `Draft ${status}` }));
    assert.equal((await ada.get(`${path}/versions/${id}/manuscript.md`)).status, status);
  }
});
