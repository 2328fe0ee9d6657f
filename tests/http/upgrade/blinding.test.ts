import assert from 'node:assert/strict';
import { activate } from '../support/activation.js';
import type { Caller, Schemas } from '../support/caller.js';
import { dump, load } from '../support/dump.js';
import { AMENDMENT, hiddenVote } from '../support/hidden_vote.js';
import { Review } from '../support/review.js';
import { Screening, body } from '../support/screening.js';
import { compatible, since, testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade(
  'old work is not called independent where a role could have shown a colleague’s',
  { from: ['0.5.0'] },
  async ({ daemon }) => {
    const review = await Review.readyBlinded(daemon, 2);
    const { admin: ada, path } = review;
    const [first, second] = review.studies as [string, string];
    const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
    const setRoles = (person: Caller, ...roles: Schemas['Role'][]) =>
      body(ada.post(`${path}/members`, { investigatorId: person.id, roles }));
    const complete = (person: Caller, study: string) =>
      body(person.post(`${review.session(study)}/complete`, review.body({ randomised: true }, { exposures: [] })));
    const classOf = async (person: Caller, study: string) =>
      (await body(person.get(review.session(study)))).exposureClass;
    const [ben, cy] = [await review.member('reviewer'), await review.member('reconciler')];
    await body(screening.decide(ben, first, 'include'));
    await setRoles(ada, 'admin', 'reviewer');
    await body(screening.decide(ada, first, 'include'));
    await body(screening.decide(ada, second, 'include'));
    await body(screening.decide(ben, second, 'include'));
    await complete(ben, first);
    await setRoles(cy, 'reviewer');
    await complete(cy, first);
    const { sessionId } = await complete(ben, second);
    assert.equal(await classOf(cy, first), 'independent');

    await upgrade(daemon);
    assert.deepEqual([await classOf(ben, first), await classOf(cy, first)], ['independent', 'unknown']);
    const methods = async () => (await ada.get(`${path}/exports/methods.txt`)).text;
    assert.match(
      await methods(),
      /could be compared \(2 records\).*some of these records \(1 record\).*a colleague's vote \(n = 1\)/,
    );
    const before = await methods();
    await body(ada.post(`${path}/blinding`, { blinding: 'strict' }));
    assert.equal(await methods(), before);
    assert.equal((await ada.get(`${path}/sessions/${sessionId}`)).json.reason, 'blinded');
    await complete(ada, second);
    assert.equal(await classOf(ada, second), 'unknown');
    await verified(review);
  },
);

testUpgrade(
  'the release refuses a dump that was made after the activation',
  { from: compatible },
  async ({ daemon, context }) => {
    const { released } = daemon;
    await upgrade(daemon);
    await activate(daemon);
    const review = await Review.ready(daemon);
    const old = await daemon.beside({ store: 'embedded' }, released);
    context.after(() => old.done());
    assert.match(JSON.stringify(load(old, dump(review), 3)), /newer/);
  },
);

testUpgrade(
  'a version of a release reveals no hidden vote, and keeps its bytes',
  { from: since('0.6.0') },
  async ({ daemon }) => {
    const { review, screening, study, ada, version, get } = await hiddenVote(daemon, 'include');
    const content = `versions/${version}/content`;
    const saved = (await get(review.admin, content)).text;
    assert.match(saved, AMENDMENT);
    await upgrade(daemon);
    assert.equal((await get(ada, content)).json.reason, 'blinded');
    await body(screening.decide(ada, study, 'include'));
    assert.equal((await get(ada, content)).text, saved);
    await verified(review);
  },
);
