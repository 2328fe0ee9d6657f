// A vote that is taken back before it can have shown a conflict is no rating. Any other stays one.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Caller, Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { merge, operate, split } from './support/merging.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

/** Ada and Bea screen one study. */
async function pair({
  on = daemon,
  roles = ['reviewer', 'reconciler'] as Schemas['Role'][],
  consensus = true,
  mode = { mode: 'dual' } as Schemas['AgreementInput'],
} = {}) {
  const review = await Review.create(on);
  const { admin, path } = review;
  const [ada, bea] = [await review.member(...roles), await review.member(...roles)];
  await review.addStudies([{ title: 'A trial' }]);
  const screening = await Screening.add(review, { agreement: { ...mode, consensus } });
  const study = review.studies[0]!;
  const own = async (person: Caller) => (await screening.read(person, study)).own!;
  return {
    ...{ review, screening, study, ada, bea, own },
    vote: (person: Caller, decision: string) => body(screening.decide(person, study, decision)),
    undo: async (person: Caller) => body(screening.withdraw(person, study, (await own(person)).id)),
    percent: async () => (await body(admin.get(`${path}/profiles/${screening.profile}/agreement`))).percentAgreement,
    methods: async () => (await admin.get(`${path}/exports/methods.txt`)).text,
  };
}

for (const roles of [['reviewer', 'reconciler'], ['reviewer']] as Schemas['Role'][][])
  test(`a wrong key that a ${roles.join(' and ')} undoes before her colleague votes leaves no trace`, async () => {
    const { review, ada, bea, own, vote, undo, percent, methods } = await pair({ roles });
    await vote(bea, 'exclude');
    assert.equal((await undo(bea)).staysRated, undefined);
    await verified(review);
    await vote(ada, 'include');
    await vote(bea, 'include');

    assert.equal(await percent(), '100.00');
    assert.equal((await own(bea)).exposureClass, 'independent');
    assert.match(await methods(), /Where reviewers voted independently \(1 record\)/);
    assert.doesNotMatch(await methods(), /changing their vote|could see a colleague/);
    await verified(review);
  });

test('a vote that is undone after a colleague’s stays rated, and the receipt is the same whether they agreed', async () => {
  for (const [first, agreement] of [
    ['exclude', '0.00'],
    ['include', '100.00'],
  ] as const) {
    const { ada, bea, vote, undo, percent, methods } = await pair();
    await vote(ada, 'include');
    await vote(bea, first);
    assert.equal((await undo(bea)).staysRated, true);
    await vote(bea, 'include');
    assert.equal(await percent(), agreement);
    assert.equal(/changing their vote/.test(await methods()), first === 'exclude');
  }
});

test('a cancelled vote does not excuse a later one that met a colleague’s', async () => {
  const { ada, bea, vote, undo, percent } = await pair();
  await vote(bea, 'include');
  await undo(bea);
  await vote(bea, 'exclude');
  await vote(ada, 'include');
  assert.equal((await undo(bea)).staysRated, true);
  await vote(bea, 'include');
  assert.equal(await percent(), '0.00');
});

test('asking to see the votes after a cancelled one makes the next informed', async () => {
  const { review, screening, ada, bea, vote, undo, percent, methods } = await pair();
  await vote(bea, 'exclude');
  await undo(bea);
  await vote(ada, 'include');
  await body(bea.post(`${review.path}/disclosures`, { stage: screening.stage }));
  await vote(bea, 'include');
  assert.equal(await percent(), null);
  assert.match(await methods(), /could see a colleague's vote before voting \(1 record\)/);
});

test('a colleague’s message prevents cancelling only if the vote has shown it', async () => {
  for (const isShown of [true, false]) {
    const { review, screening, study, ada, bea, own, vote, undo } = await pair();
    const message = { stageId: screening.stage, text: 'This one is in children' };
    const write = () => body(ada.post(`${review.path}/studies/${study}/discussion`, message));
    await vote(bea, 'include');
    if (isShown) await write();
    assert.equal(Boolean((await undo(bea)).staysRated), isShown);
    if (!isShown) await write();
    await vote(bea, 'exclude');
    assert.equal((await own(bea)).exposureClass, isShown ? 'informed' : 'independent');
  }
});

test('a cancelled vote stays hidden, and its author can be the third person who decides', async () => {
  const { review, screening, study, ada, bea, vote, undo, methods } = await pair({ consensus: false });
  await vote(bea, 'exclude');
  await undo(bea);
  assert.equal((await screening.read(ada, study)).hidden, true);
  await vote(ada, 'include');
  await vote(await review.member('reviewer'), 'exclude');
  await body(screening.adjudicate(bea, (await screening.conflicts())[0]!, 'include'));
  assert.equal((await screening.read(bea, study)).adjudication!.origin, undefined);
  assert.match(await methods(), /by a person who had not voted/);
  await verified(review);
});

test('an undone vote keeps its conflict in the agreement, after any later vote and at every earlier time', async () => {
  const { review, ada, bea, vote, undo, percent, methods } = await pair({ roles: ['reviewer'] });
  await vote(ada, 'include');
  await vote(bea, 'exclude');
  const { stamp, staysRated } = await undo(bea);
  assert.equal(staysRated, true);
  assert.equal(await percent(), '0.00');

  const { stamp: settledAt } = await vote(await review.member('reviewer'), 'include');
  assert.equal(await percent(), '0.00');
  const settled = await methods();
  assert.match(settled, /voted independently \(1 record\).* 0\.0%/);
  assert.match(settled, /settled by a reviewer withdrawing their vote \(1 record\)/);
  const past = async (asOf: string) => (await review.admin.get(`${review.path}/exports/methods.txt?asOf=${asOf}`)).text;
  const earlier = [await past(stamp), await past(settledAt)];
  assert.match(earlier[1]!, / 0\.0%/);
  await verified(review);

  await operate(review, `members/${bea.id}/withdraw-work`, { reason: 'Second account' });
  assert.equal(await percent(), '100.00');
  assert.deepEqual([await past(stamp), await past(settledAt)], earlier);
  await verified(review);
});

test('a blinded lead cannot tell whether two undone votes agreed', async () => {
  const shown = [];
  for (const second of ['include', 'exclude']) {
    const { review, screening, ada, bea, vote, undo } = await pair({ roles: ['reviewer'] });
    const lead = await review.member('admin', 'reviewer');
    await vote(ada, 'include');
    await vote(bea, second);
    for (const person of [ada, bea]) assert.equal((await undo(person)).staysRated, true);
    assert.equal((await body(lead.get(`${review.path}/profiles/${screening.profile}/agreement`))).items, 0);
    const { status, text } = await lead.get(`${review.path}/exports/methods.txt`);
    assert.equal(status, 200);
    assert.doesNotMatch(text, /\d%/);
    shown.push(text.split('\n').filter((line) => /screened|assessed/.test(line)));
  }
  assert.deepEqual(shown[0], shown[1]);
});

for (const roles of [['reviewer', 'reconciler'], ['reviewer']] as Schemas['Role'][][])
  test(`a colleague’s cancelled vote does not prevent a ${roles.join(' and ')} from cancelling`, async () => {
    for (const isAdaFirst of [true, false]) {
      const { review, ada, bea, vote, undo, percent, methods } = await pair({ roles });
      for (const person of [bea, ada]) {
        await vote(person, 'exclude');
        assert.equal((await undo(person)).staysRated, undefined);
      }
      for (const person of isAdaFirst ? [ada, bea] : [bea, ada]) await vote(person, 'include');
      assert.equal(await percent(), '100.00');
      assert.doesNotMatch(await methods(), /changing their vote|could see a colleague/);
      await verified(review);
    }
  });

test('where three vote, the second vote stays rated only if its author could see the first', async () => {
  for (const couldSee of [true, false]) {
    const roles: Schemas['Role'][] = couldSee ? ['reviewer', 'reconciler'] : ['reviewer'];
    const { review, ada, bea, vote, undo, percent } = await pair({ roles, mode: { mode: 'majority', reviewers: 3 } });
    await vote(ada, 'include');
    await vote(bea, 'exclude');
    assert.equal(Boolean((await undo(bea)).staysRated), couldSee);
    await vote(bea, 'include');
    await vote(await review.member('reviewer'), 'include');
    assert.equal(await percent(), couldSee ? '33.33' : '100.00');
  }
});

test('a vote is cancelled if the only other one was withdrawn by an administrator', async () => {
  const { review, ada, bea, vote, undo } = await pair({ roles: ['reviewer'] });
  await vote(ada, 'include');
  const refused = await review.admin.post(`${review.path}/members/${ada.id}/withdraw-work`, {});
  assert.match(refused.text, /This must not be blank/);
  await operate(review, `members/${ada.id}/withdraw-work`, { reason: 'Second account' });
  await vote(bea, 'exclude');
  assert.equal((await undo(bea)).staysRated, undefined);
});

test('an undone vote follows its study into a merge: it stays rated, and her next vote is informed', async () => {
  const { review, screening, study, ada, bea, vote, undo, percent } = await pair({ consensus: false });
  await review.addStudies([{ title: 'The same trial' }]);
  const primary = review.studies.find((id) => id !== study)!;
  await vote(ada, 'include');
  await vote(bea, 'exclude');
  await undo(bea);
  await merge(review, study, primary);
  assert.equal(await percent(), '0.00');
  await verified(review);

  await body(screening.decide(bea, primary, 'include'));
  assert.equal((await screening.read(bea, primary)).own!.exposureClass, 'informed');
  assert.equal(await percent(), '0.00');
  await verified(review);
});

/** On `study`, Ada has included, and Bea has excluded and undone that. `twin` is the same trial. */
async function undoneWithTwin(on = daemon) {
  const team = await pair({ on, consensus: false });
  await team.review.addStudies([{ title: 'The same trial' }]);
  await team.vote(team.ada, 'include');
  await team.vote(team.bea, 'exclude');
  await team.undo(team.bea);
  return { ...team, twin: team.review.studies.find((id) => id !== team.study)! };
}

for (const side of ['duplicate', 'primary'])
  test(`her vote on the other study replaces an undone one on the ${side} until the split`, async () => {
    const { review, screening, study, twin, bea, percent } = await undoneWithTwin();
    await body(screening.decide(bea, twin, 'include'));
    const [duplicate, primary] = side === 'duplicate' ? [study, twin] : [twin, study];
    await merge(review, duplicate, primary);
    assert.equal(await percent(), '100.00');
    await verified(review);

    await split(review, duplicate);
    assert.equal(await percent(), '0.00');
    await verified(review);
  });

test('before the activation a merge carries no undone vote, which a split by 0.9.0 would leave behind', async (context) => {
  const held = await Daemon.start({ activation: 'hold' });
  context.after(() => held.done());
  const { review, screening, study, twin, bea, percent } = await undoneWithTwin(held);
  await merge(review, study, twin);
  await body(screening.decide(bea, twin, 'include'));
  assert.equal(await percent(), '100.00');
});
