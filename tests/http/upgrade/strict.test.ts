// Projects that a release blinded by role become strict at the activation.
import assert from 'node:assert/strict';
import { activate } from '../support/activation.js';
import { asOperator, type Caller, type Schemas } from '../support/caller.js';
import type { Daemon } from '../support/daemon.js';
import { deleteProject, dump, load } from '../support/dump.js';
import { confirmAccess, ctl, dataOf, restore } from '../support/integrity.js';
import { settled } from '../support/publishing.js';
import { Review } from '../support/review.js';
import { Screening, body } from '../support/screening.js';
import { compatible, onMongoDB, replace, since, stop, testUpgrade, upgrade, verified } from '../support/upgrade.js';

const from = since('0.6.0');

/** Ada leads and reviews, and has asked to see nothing. Ben has voted on the first study, and filled in its form. */
async function byRole(daemon: Daemon) {
  const review = await Review.readyBlinded(daemon, 3);
  const { admin: ada, path } = review;
  const setRoles = (person: Caller, ...roles: Schemas['Role'][]) =>
    body(ada.post(`${path}/members`, { investigatorId: person.id, roles }));
  await setRoles(ada, 'admin', 'reviewer');
  const ben = await review.member('reviewer');
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  await settled(review);

  /** Votes and fills in the form. */
  async function work(person: Caller, study: string) {
    await body(screening.decide(person, study, 'include'));
    const answers = review.body({ randomised: true }, { exposures: [] });
    const { sessionId } = await body(person.post(`${review.session(study)}/complete`, answers));
    const vote = (await screening.read(person, study)).own?.exposureClass;
    return { sessionId, classes: [vote, (await body(person.get(review.session(study)))).exposureClass] };
  }

  const [first, second, third] = review.studies as [string, string, string];
  const { sessionId } = await work(ben, first);
  /** The project's blinding, and the status or reason of Ada's request for Ben's answers. */
  async function sight() {
    const { status, json } = await ada.get(`${path}/sessions/${sessionId}`);
    return [(await body(ada.get(path))).blinding, json.reason ?? status];
  }
  return { review, screening, ada, ben, path, first, second, third, setRoles, work, sight };
}

const BY_ROLE = [undefined, 200];
const STRICT = ['strict', 'blinded'];
const UNKNOWN = ['unknown', 'unknown'];
const INDEPENDENT = ['independent', 'independent'];

/** Ada could have read only the work that Ben began before the project was strict. */
async function assertOnlyEarlierWorkIsInDoubt({ review, ada, ben, first, third, work }: Team) {
  await work(ben, third);
  assert.deepEqual((await work(ada, first)).classes, UNKNOWN);
  assert.deepEqual((await work(ada, third)).classes, INDEPENDENT);
  await verified(review);
}
type Team = Awaited<ReturnType<typeof byRole>>;

testUpgrade(
  'an old project is blinded by role until the activation, and then strict',
  { from: compatible },
  async ({ daemon }) => {
    const team = await byRole(daemon);
    const { ada, ben, path, second, work, sight } = team;
    const released = daemon.released;
    await replace(daemon, null, { activation: 'hold' });
    assert.deepEqual(await sight(), BY_ROLE);
    await work(ben, second);
    await replace(daemon, released);
    assert.deepEqual(await sight(), BY_ROLE);

    await replace(daemon, null, { activation: 'hold' });
    const methods = async () => (await ada.get(`${path}/exports/methods.txt`)).text;
    const votes = (query = '') => ada.get(`${path}/exports/decisions.csv${query}`);
    assert.doesNotMatch(await methods(), /Blinding hides/);
    assert.equal((await votes()).headers.get('withheld'), 'blindedVotes');
    await activate(daemon);
    assert.deepEqual(await sight(), STRICT);
    assert.match(await methods(), /Blinding hides/, 'a report from before the activation is not served again');
    assert.equal((await votes()).json.reason, 'blinded');
    assert.equal((await votes('?omitHidden=true')).headers.get('withheld'), 'blindedVotes');
    assert.deepEqual((await body(ada.get(`${path}/disclosures`))).items, []);
    assert.deepEqual((await work(ada, second)).classes, UNKNOWN);
    await assertOnlyEarlierWorkIsInDoubt(team);
  },
);

testUpgrade(
  'a project that is created or switched under a hold is strict for the release too',
  { from: compatible },
  async ({ daemon }) => {
    const old = await byRole(daemon);
    const released = daemon.released;
    await replace(daemon, null, { activation: 'hold' });
    const made = await byRole(daemon);
    await body(old.ada.post(`${old.path}/blinding`, { blinding: 'strict' }));
    await replace(daemon, released);
    assert.deepEqual([await made.sight(), await old.sight()], [STRICT, STRICT]);
    await upgrade(daemon);
    await assertOnlyEarlierWorkIsInDoubt(old);
  },
);

testUpgrade('a change of roles after the activation keeps the doubt, and adds none', { from }, async ({ daemon }) => {
  const { review, ben, first, second, setRoles, work } = await byRole(daemon);
  const cy = await review.member('admin', 'reviewer');
  await upgrade(daemon);
  await activate(daemon);
  await work(ben, second);
  await setRoles(cy, 'reviewer');
  assert.deepEqual((await work(cy, first)).classes, UNKNOWN);
  assert.deepEqual((await work(cy, second)).classes, INDEPENDENT);
  await verified(review);
});

testUpgrade(
  'a message that a lead could read by her role leaves a doubt',
  { from: since('0.9.0') },
  async ({ daemon }) => {
    const { review, screening, ben, path, second, third, setRoles, work } = await byRole(daemon);
    const cy = await review.member('admin');
    const write = (study: string) =>
      body(ben.post(`${path}/studies/${study}/discussion`, { stageId: screening.stage, text: 'Clearly a trial' }));
    await write(second);
    await upgrade(daemon);
    await activate(daemon);
    await write(third);
    await setRoles(cy, 'admin', 'reviewer');
    assert.deepEqual(
      [(await work(cy, second)).classes[0], (await work(cy, third)).classes[0]],
      ['unknown', 'independent'],
    );
  },
);

testUpgrade(
  'work from before the activation keeps its class, also as of an earlier time',
  { from },
  async ({ daemon }) => {
    const { review, ada, path, first, work } = await byRole(daemon);
    assert.deepEqual((await work(ada, first)).classes, UNKNOWN);
    const asOf = (await ada.get(`${path}/exports/methods.txt`)).headers.get('as-of');
    await upgrade(daemon);
    await activate(daemon);
    assert.equal((await body(ada.get(review.session(first)))).exposureClass, 'unknown');
    for (const query of ['', `?asOf=${asOf}`]) {
      const { text } = await ada.get(`${path}/exports/methods.txt${query}`);
      assert.match(text, /had seen a colleague's vote \(n = 1\)/);
      assert.doesNotMatch(text, /independently/);
    }
  },
);

for (const isActivated of [false, true])
  testUpgrade(
    `an old dump is strict when it is loaded ${isActivated ? 'after' : 'before'} the activation`,
    { from },
    async ({ daemon }) => {
      const team = await byRole(daemon);
      const file = dump(team.review);
      await replace(daemon, null, { activation: 'hold' });
      if (isActivated) await activate(daemon);
      deleteProject(team.review);
      load(daemon, file, 0, '--keep-members');
      assert.deepEqual(await team.sight(), STRICT);
      await assertOnlyEarlierWorkIsInDoubt(team);
    },
  );

testUpgrade('a dump of a project that the activation made strict adds no doubt', { from }, async ({ daemon }) => {
  const { review, ada, ben, first, second, setRoles, work } = await byRole(daemon);
  const cy = await review.member('admin', 'reviewer');
  await upgrade(daemon);
  await activate(daemon);
  await work(ben, second);
  const file = dump(review);
  deleteProject(review);
  load(daemon, file, 0, '--member', `${ada.id}=${ada.id}`);
  await setRoles(cy, 'reviewer');
  assert.deepEqual((await work(cy, first)).classes, UNKNOWN);
  assert.deepEqual((await work(cy, second)).classes, INDEPENDENT);
  await verified(review);
});

testUpgrade('a project from an old backup becomes strict', { from, skip: onMongoDB }, async ({ daemon }) => {
  const team = await byRole(daemon);
  ctl(['backup', `${dataOf(daemon)}/old`, '--control', daemon.control]);
  await stop(daemon);
  restore(daemon, 'old');
  daemon.released = null;
  await daemon.restart();
  confirmAccess(daemon);
  await activate(daemon);
  assert.deepEqual(await team.sight(), STRICT);
  await assertOnlyEarlierWorkIsInDoubt(team);
});

testUpgrade(
  'a daemon that has not yet heard of the activation is strict too',
  { from, skip: !onMongoDB },
  async ({ daemon, context }) => {
    const { ada, sight } = await byRole(daemon);
    await upgrade(daemon);
    const other = await daemon.beside();
    context.after(() => other.done());
    ada.moveTo(other);
    assert.deepEqual(await sight(), BY_ROLE);
    await body(asOperator(daemon, 'POST', '/v1/operator/upgrade/activation'));
    assert.deepEqual(await sight(), STRICT);
  },
);
