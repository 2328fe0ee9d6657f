// Work belongs to a member, and an account signs in as that member.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { archive } from './support/archive.js';
import { Browser, ORIGIN, operatorLink } from './support/browser.js';
import { Caller, asOperator, newKey, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { blocksOf, deleteProject, dump, load } from './support/dump.js';
import { Stream } from './support/events.js';
import { pdf, upload } from './support/full_texts.js';
import { ctl } from './support/integrity.js';
import { lock, retitle, singleNode } from './support/locks.js';
import { link, linked, unlink } from './support/members.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { refused } from './support/sign_in.js';
import { Tab } from './support/tab.js';
import { verified } from './support/upgrade.js';

// The laptop's tokens are valid on the server too, as with one provider for both.
let server: Daemon, laptop: Daemon;
before(async () => {
  laptop = await Daemon.start({ store: 'embedded', 'sign-in-url': ORIGIN });
  const directory = laptop.control.replace('/data/control.sock', '');
  server = await Daemon.start({ 'sign-in-url': ORIGIN, 'token-jwks': `${directory}/jwks.json`, ...singleNode });
  server.token = (subject, scope) => laptop.token(subject, scope);
});
after(() => laptop.done().then(() => server.done()));

const withIdentity = (daemon: Daemon, { id, token }: { id: string; token: string }) =>
  Object.assign(new Caller(daemon), { id, token });
const builtIn = async () =>
  withIdentity(server, await Browser.signedIn(server, await operatorLink(server, { newAccount: true })));
const setName = (person: Caller, name: string) => body(person.ask('PUT', '/v1/me', { body: { name } }));
const setRoles = (review: Review, investigatorId: string, ...roles: string[]) =>
  review.admin.post(`${review.path}/members`, { investigatorId, roles });
const join = (review: Review, account: Caller, secret: string) => account.post(`${review.path}/join`, { secret });

const decide = (review: Review, by: Caller | 'operator', invitation: string, verb = 'confirm') =>
  by === 'operator'
    ? asOperator(server, 'POST', `${review.path}/invitations/${invitation}/${verb}`)
    : by.post(`${review.path}/invitations/${invitation}/${verb}`, undefined);
const operator = (...words: string[]) => ctl([...words, '--control', server.control]);

async function serverAdmin(): Promise<Caller> {
  const account = await builtIn();
  operator('person', 'grant', account.id, 'administrator');
  return account;
}

async function requestOf(
  review: Review,
  caller: Caller,
  whose = 'me',
): Promise<Schemas['LinkRequestView'] | undefined> {
  for (let cursor = ''; ;) {
    const { items, next }: Schemas['LinkRequestPage'] = await body(
      caller.get(`/v1/${whose}/link-requests?limit=1${cursor}`),
    );
    if (items[0]?.projectId === review.project) return items[0];
    if (next === null) return undefined;
    cursor = `&cursor=${next}`;
  }
}

/** Returns the id of the invitation that the account used. */
async function request(review: Review, account: Caller, member: Caller): Promise<string> {
  await body(join(review, account, await invite(review, member.id)));
  return (await requestOf(review, account))!.invitationId;
}

async function rowOf({ daemon, path }: Review, id: string): Promise<Schemas['MemberView']> {
  const page: Schemas['MemberPage'] = await body(asOperator(daemon, 'GET', `${path}/members`));
  return page.items.find((row) => row.investigatorId === id)!;
}

async function invite(review: Review, memberId?: string, roles = ['reviewer']): Promise<string> {
  const secret = newKey();
  await body(review.admin.post(`${review.path}/invitations`, { secret, roles, memberId }));
  return secret;
}

/** On the laptop, Ada and Ben each screened one of two studies and left a draft. Ada's account on the server is `lead`. */
async function moved(lead = new Caller(server)) {
  const review = await Review.ready(laptop, 2),
    ada = review.admin,
    ben = await review.member('reviewer');
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } }),
    tabs = [new Tab(review, ada), new Tab(review, ben)];
  await body(setRoles(review, ada.id, 'admin', 'reviewer'));
  for (const [at, tab] of tabs.entries()) {
    await setName(tab.person, ['Ada', 'Ben'][at]!);
    await body(screening.decide(tab.person, review.studies[at]!, 'include'));
    await tab.put({ participants: at + 10 });
  }
  const cited = await archive(review, '--names');
  const output = load(server, dump(review), 0, '--keep-members', '--member', `${ada.id}=${lead.id}`);
  deleteProject(review);
  Object.assign(review, { daemon: server, admin: lead });
  for (const old of [ada, ben]) old.moveTo(server);
  return { review, screening, ada, ben, tabs, cited, output };
}

for (const [kind, account] of [
  ['a provider', () => Promise.resolve(new Caller(server))],
  ['built-in sign-in', builtIn],
] as const)
  test(`with ${kind}, both reviewers of a moved review continue their drafts, and neither votes twice`, async () => {
    const lead = await account(),
      colleague = await account(),
      { review, screening, ada, ben, tabs, cited } = await moved(lead);
    const secret = await invite(review, ben.id);
    assert.deepEqual(
      [(await rowOf(review, ada.id)).unlinked, (await rowOf(review, ben.id)).unlinked],
      [undefined, true],
    );
    assert.equal((await body(colleague.post(`${review.path}/join/preview`, { secret }))).memberName, 'Ben');
    for (let sent = 0; sent < 2; sent++)
      assert.equal((await body(join(review, colleague, secret))).awaitsConfirmation, true);
    for (const path of [review.path, tabs[1]!.at]) await colleague.refused('NotFound', 'GET', path);
    assert.equal((await screening.decide(colleague, review.studies[0]!, 'include')).status, 404);
    const confirmer = await serverAdmin(),
      asked = (await requestOf(review, confirmer, 'server'))!;
    assert.deepEqual(
      [asked.memberName, asked.inviterName, asked.accountId, asked.canConfirm],
      ['Ben', 'Ada', colleague.id, true],
    );
    await body(decide(review, confirmer, asked.invitationId));
    assert.equal(await requestOf(review, confirmer, 'server'), undefined);
    assert.equal((await body(join(review, colleague, secret))).memberId, ben.id);
    assert.deepEqual(
      (await archive(review, '--names', '--as-of', cited.manifest.cut.asOf)).manifest.files,
      cited.manifest.files,
    );
    for (const [at, person] of [lead, colleague].entries()) {
      const old = tabs[at]!.person,
        tab = Object.assign(tabs[at]!, { person });
      assert.deepEqual(await tab.typed(), { participants: at + 10 });
      await tab.put({ participants: 99 });
      assert.equal((await body(person.get('/v1/projects'))).items[0].memberId, old.id);
      assert.equal((await body(person.get(review.path))).memberId, old.id);
      assert.equal((await screening.decide(person, review.studies[at]!, 'exclude')).problem.outcome, 'StaleBase');
      await body(screening.decide(person, review.studies[1 - at]!, 'include'));
      await old.refused('NotFound', 'GET', review.path);
      assert.deepEqual((await body(old.get('/v1/projects'))).items, []);
      const { items } = (await body(lead.get(`${review.path}/audit-log`))) as { items: { request: string }[] };
      assert.ok(items.some(({ request }) => request.includes(`"links":{"${old.id}":"${person.id}"}`)));
    }
    const { cells, versioned } = await archive(review);
    assert.equal(cells('people.csv', 'reviewer/id').length, 2);
    assert.equal(new Set(cells('decisions.csv', 'study/id', 'reviewer/id')).size, 4, versioned['decisions.csv']);
    assert.equal((await rowOf(review, ben.id)).linkedBy, ada.id);
    await verified(review);
  });

test('an invitation gives no member a second identity, and a wrong link can be corrected', async () => {
  const { review, ben } = await moved(),
    { admin, path } = review,
    secret = await invite(review, ben.id),
    spare = await invite(review, ben.id);
  await refused(join(review, admin, secret), /cannot also continue a colleague's work/);
  await refused(join(review, await review.member('observer'), secret), /already member/);
  await refused(admin.post(`${path}/members/${ben.id}/link`, { accountId: newKey() }), /Only the operator/);
  const signUp = { secret, name: 'Not Ben', retrySecret: newKey() },
    browser = new Browser(server);
  const { investigatorId } = await body(browser.ask('POST', `${path}/sign-up`, signUp));
  assert.equal((await body(browser.ask('POST', `${path}/sign-up`, signUp))).investigatorId, investigatorId);
  assert.notEqual(investigatorId, ben.id, 'the account gains none of the other projects of that id');
  await refused(new Browser(server).ask('POST', `${path}/sign-up`, { secret }), /already been used/);
  await body(browser.fetchToken());
  assert.equal((await browser.ask('GET', path)).status, 404);
  const [asked] = (await body(admin.get(`${path}/audit-log`))).items;
  assert.deepEqual(
    [asked.command, asked.actorId, JSON.parse(asked.request).awaitsConfirmation],
    ['SignUp', investigatorId, true],
  );
  const [, invitation] = new RegExp(`${review.project} +(\\S+) .*Not Ben`).exec(operator('invitation', 'waiting'))!;
  operator('invitation', 'confirm', invitation!, '--project', review.project);
  assert.equal((await body(browser.ask('GET', path))).memberId, ben.id);
  assert.equal((await rowOf(review, ben.id)).name, 'Not Ben');
  await refused(
    admin.post(`${path}/invitations`, { secret: newKey(), roles: ['reviewer'], memberId: ben.id }),
    /already has an account/,
  );
  await refused(join(review, ben, await invite(review)), /was unlinked/);

  const target = ['--control', server.control, '--project', review.project],
    right = new Caller(server);
  ctl(['member', 'unlink', ben.id, ...target]);
  assert.equal((await browser.ask('GET', path)).status, 404);
  await body(browser.ask('DELETE', `/v1/people/${investigatorId}`));
  assert.equal((await rowOf(review, ben.id)).name, 'Ben');
  await refused(join(review, right, spare), /revoked/);
  assert.match(ctl(['member', 'link', 'ben', right.id, ...target], 2), /UUID/);
  const typo = newKey();
  assert.match(ctl(['member', 'link', ben.id, typo, ...target]), new RegExp(`No account ${typo} is known here`));
  assert.equal((await rowOf(review, ben.id)).unlinked, true);
  assert.ok(!operator('person', 'external').includes(typo));
  await setName(right, 'Ben');
  assert.equal(ctl(['member', 'link', ben.id, right.id, ...target]).trim(), right.id);
  await refused(setRoles(review, right.id, 'reviewer'), /signs in as member/);
  assert.deepEqual((await body(join(review, right, await invite(review, undefined, ['observer'])))).roles, [
    'reviewer',
    'observer',
  ]);
  await verified(review);
});

test('nobody with a part in the project confirms a link, not even as a server administrator', async () => {
  const lead = await serverAdmin(),
    { review, ada, ben } = await moved(lead),
    former = await serverAdmin(),
    requester = await serverAdmin();
  await body(setRoles(review, former.id, 'observer'));
  await body(setRoles(review, former.id));
  const deputy = await review.member('admin');
  Object.assign(review, { admin: deputy });
  const invitation = await request(review, requester, ben);
  await body(setRoles(review, ada.id));
  for (const insider of [lead, former, requester]) {
    assert.equal((await requestOf(review, insider, 'server'))!.canConfirm, false);
    await refused(decide(review, insider, invitation), /another server administrator/);
  }
  for (const verb of ['confirm', 'decline']) assert.equal((await decide(review, deputy, invitation, verb)).status, 404);
  await deputy.refused('NotFound', 'GET', '/v1/server/link-requests');
  assert.equal(await requestOf(review, deputy), undefined);
  await requester.refused('NotFound', 'GET', review.path);
});

test('a waiting account becomes no second member, and an ended request blocks nothing', async () => {
  const { review, ben } = await moved(),
    account = new Caller(server),
    other = new Caller(server);
  await setName(account, 'Benjamin');
  for (const [state, end] of [
    ['declined', (id: string) => operator('invitation', 'decline', id, '--project', review.project)],
    ['declined', async (id: string) => body(decide(review, await serverAdmin(), id, 'decline'))],
    ['ended', (id: string) => body(decide(review, review.admin, id, 'revoke'))],
    ['ended', () => operator('person', 'erase', account.id)],
    ['ended', () => body(setRoles(review, ben.id))],
  ] as const) {
    const invitation = await request(review, account, ben);
    await refused(setRoles(review, account.id, 'reviewer'), /would count twice/);
    await refused(join(review, account, await invite(review)), /would count twice/);
    await refused(join(review, other, await invite(review, ben.id)), /Another account is waiting/);
    await end(invitation);
    assert.equal((await requestOf(review, account))!.state, state);
    assert.equal((await decide(review, 'operator', invitation)).problem.outcome, 'AlreadyDecided');
  }
  const log: Schemas['AuditEntry'][] = (await body(review.admin.get(`${review.path}/audit-log`))).items;
  for (const command of ['AcceptInvitation', 'DeclineLink', 'RevokeInvitation'])
    assert.equal(JSON.parse(log.find((entry) => entry.command === command)!.request).memberId, ben.id, command);
  const replaced = await request(review, account, ben);
  operator('person', 'disable', account.id, '--force');
  await request(review, other, ben);
  operator('person', 'enable', account.id);
  assert.equal((await decide(review, 'operator', replaced)).problem.outcome, 'AlreadyDecided');
  await body(setRoles(review, account.id, 'observer'));
  await verified(review);
  deleteProject(review);
  assert.equal(await requestOf(review, other), undefined);
});

test("the load names who lacks an account, and the operator's invitations need no confirmation", async () => {
  const { review, ada, ben, output } = await moved();
  assert.match(output, new RegExp(`No account ${review.admin.id} is known here`));
  assert.match(output, new RegExp(`Ben. has no account here[^]*member invite --project ${review.project}`));
  const links = operator('member', 'invite', '--project', review.project);
  for (const [name, member] of [
    ['Ada', ada],
    ['Ben', ben],
  ] as const) {
    const account = new Caller(server);
    await body(join(review, account, new RegExp(`([^/]+)  ${name}`).exec(links)![1]!));
    assert.equal((await body(account.get(review.path))).memberId, member.id);
  }
  assert.match(operator('member', 'invite', '--project', review.project), /Every member with a role has an account/);
});

test("the operator sees both names of a link to somebody else, and the team only the account's", async () => {
  const dan = new Caller(server),
    eve = new Caller(server);
  await setName(dan, 'Dan');
  await setName(eve, 'Eve');
  const { review, ben, output } = await moved(dan);
  assert.ok(output.includes(`(Ada) signs in with account ${dan.id} (Dan)`), output);
  assert.match(
    operator('member', 'link', ben.id, eve.id, '--project', review.project),
    /\(Ben\) signs in with .*\(Eve\)/,
  );
  assert.doesNotMatch(JSON.stringify(await body(dan.get(`${review.path}/members`))), /Ada|Ben/);
  operator('person', 'erase', eve.id);
  assert.doesNotMatch(JSON.stringify(await rowOf(review, ben.id)), /Ben|Eve/);
});

test('an administrator who cannot sign in does not count as the last one', async () => {
  const { review, ada, ben } = await moved(),
    deputy = await review.member('admin');
  await body(setRoles(review, ben.id, 'admin'));
  operator('person', 'disable', deputy.id);
  assert.equal((await rowOf(review, deputy.id)).disabled, true);
  assert.match((await setRoles(review, ada.id, 'reviewer')).text, /lastAdmin/);
  operator('person', 'enable', deputy.id);
  await body(setRoles(review, ada.id, 'reviewer'));
});

for (const [how, arrive] of [
  ['worked', (screening: Screening, ben: Caller) => screening.next(ben)],
  ['set a name', (_: Screening, ben: Caller) => setName(ben, 'Benjamin')],
  ['got a sign-in link', (_: Screening, ben: Caller) => operatorLink(server, { investigatorId: ben.id })],
] as const)
  test(`nobody is invited in place of a member who ${how} here under the old id`, async () => {
    const { review, screening, ben } = await moved(),
      secret = await invite(review, ben.id);
    await arrive(screening, ben);
    assert.equal((await rowOf(review, ben.id)).unlinked, undefined);
    await refused(join(review, new Caller(server), secret), /revoked/);
  });

test('an account that was added beside its member is linked once it is removed, and its work withdrawn', async () => {
  const { review, screening, ben } = await moved(),
    idle = await review.member('reviewer');
  await refused(link(review, ben.id, idle.id), /remove that one first/);
  await body(setRoles(review, idle.id));
  await body(link(review, ben.id, idle.id));
  assert.equal((await rowOf(review, idle.id)).unlinked, undefined, 'it awaits no invitation');
  await refused(setRoles(review, idle.id, 'reviewer'), /signs in as member/);
  for (const work of [
    (twin: Caller) => screening.decide(twin, review.studies[1]!, 'include'),
    (twin: Caller) => twin.post(`${review.session(review.studies[1])}/save`, review.body({})),
  ]) {
    const twin = await review.member('reviewer');
    await body(work(twin));
    await body(setRoles(review, twin.id));
    await body(unlink(review, twin.id));
    await refused(link(review, ben.id, twin.id), /count twice/);
    await body(
      review.admin.finish(`${review.path}/members/${twin.id}/withdraw-work`, { body: { reason: 'Second account' } }),
    );
    await body(link(review, ben.id, twin.id));
    assert.equal((await body(twin.get(review.path))).memberId, ben.id);
  }
  await verified(review);
});

test("an account's first request may be a replay, an upload, an operation, a fenced write or a stream", async () => {
  const review = await Review.ready(server),
    { admin, path } = review,
    study = review.studies[0]!,
    key = newKey();
  const fresh = () => linked(review, admin),
    renamed = { name: 'Renamed', baseName: 'A review' },
    first = await fresh();
  const receipt = await body(first.post(`${path}/name`, renamed, key));
  assert.equal((await body(first.get('/v1/projects'))).items[0].name, 'Renamed');
  assert.deepEqual(await body((await fresh()).post(`${path}/name`, renamed, key)), receipt);
  assert.ok((await body(first.get(`/v1/me/receipt?project=${review.project}&key=${key}`))).found);
  await body(upload(review, await fresh(), study, pdf(700_000)));
  assert.equal((await body((await fresh()).get(`${path}/studies/${study}/files`))).items[0].uploadedBy, admin.id);
  const imported = await body(
    (await fresh()).finish(`${path}/imports`, { text: 'title\nImported\n', headers: { 'Content-Type': 'text/csv' } }),
  );
  assert.equal(imported.status, 'succeeded');
  const token = await lock(await fresh(), `${path}/studies/${study}`);
  await body(retitle(await fresh(), `${path}/studies/${study}`, token, 0, 'Corrected'));
  const watcher = await fresh(),
    byToken = await Stream.open(`${server.api}${path}/events`, watcher.token);
  const { ticket } = await body(watcher.ask('POST', `${path}/events/tickets`)),
    byTicket = await Stream.open(`${server.api}${path}/events?ticket=${ticket}`);
  const last = await builtIn();
  await body(link(review, admin.id, last.id));
  await Promise.all([byToken.ended, byTicket.ended]);
  const personal = await body(
    last.post('/v1/me/tokens', { name: 'Script', readOnly: true, expiresInDays: 1, projectId: review.project }),
  );
  assert.equal((await body(last.ask('GET', path, { token: personal.token }))).memberId, admin.id);
  await body(last.post(`${path}/enrolment`, { enrolled: false }));
  await admin.refused('NotFound', 'DELETE', path);
  await body(last.ask('DELETE', path));
  await body(last.get(`${path}/deletion`));
  assert.deepEqual((await body(last.get('/v1/projects'))).items, []);
});

test('links and names survive a second move, and erasure reaches the name that came with the dump', async () => {
  const { review, ada, ben } = await moved(),
    lead = review.admin;
  await setName(lead, 'Ada Lovelace');
  const file = dump(review);
  deleteProject(review);
  for (const [links, status, cause] of [
    [['x'], 2, /not OLD=NEW/],
    [[`${newKey()}=none`], 2, /no member[^]*Ada Lovelace/],
    [[`${ben.id}=none`, `${ben.id}=none`], 2, /twice/],
    [[`${ben.id}=${lead.id}`], 3, /two members/],
  ] as const)
    assert.match(load(server, file, status, ...links.flatMap((one) => ['--member', one])), cause);
  for (const daemon of [laptop, server]) {
    load(daemon, file, 0, '--keep-members');
    Object.assign(review, { daemon });
    lead.moveTo(daemon);
    assert.equal((await body(lead.get(review.path))).memberId, ada.id);
    assert.equal((await rowOf(review, ada.id)).unlinked, daemon === laptop || undefined);
  }
  assert.equal((await rowOf(review, ben.id)).unlinked, true, 'a name from an earlier load is no account');
  await body(lead.ask('DELETE', `/v1/people/${lead.id}`));
  assert.equal((await rowOf(review, ada.id)).name, undefined);
  await body(unlink(review, ada.id));
  assert.equal((await rowOf(review, ada.id)).name, undefined);
});

test("the id that older laptops share needs a link, and each laptop's owner keeps her own name and project", async () => {
  const id = '6b39d944-3733-8913-930e-0e8b9f2c9c26';
  const signIn = async (daemon: Daemon) =>
    withIdentity(daemon, await Browser.signedIn(daemon, await operatorLink(daemon, { investigatorId: id })));
  await body(setRoles(await Review.create(server), id, 'observer'));
  for (const name of ['Cara', 'Dina']) {
    const review = await Review.create(laptop, name),
      owner = new Caller(server);
    await body(setRoles(review, id, 'admin'));
    await setName(await signIn(laptop), name);
    const file = dump(review);
    assert.match(load(server, file, 3, '--keep-members'), new RegExp(`--member ${id}=ACCOUNT[^]*${name}`));
    const blocks = blocksOf(readFileSync(file)),
      url = `/v1/operator/projects/${review.project}/dump-blocks?keepMembers=true`;
    for (const block of blocks.slice(0, -1)) await body(asOperator(server, 'POST', url, block));
    await refused(asOperator(server, 'POST', url, blocks.at(-1)), /same id/);
    load(server, file, 0, '--member', `${id}=${owner.id}`);
    Object.assign(review, { daemon: server });
    assert.deepEqual((await body(owner.get('/v1/projects'))).items, [
      { id: review.project, name, roles: ['admin'], memberId: id },
    ]);
    assert.deepEqual([(await rowOf(review, id)).name, (await rowOf(review, review.admin.id)).roles], [name, []]);
    await (await signIn(server)).refused('NotFound', 'GET', review.path);
  }
});
