// A project leaves as a dump and comes back.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { until } from './locks/cluster.js';
import { archive } from './support/archive.js';
import { asOperator, newKey } from './support/caller.js';
import { Chain } from './support/chain.js';
import { Daemon } from './support/daemon.js';
import { blocksOf, deleteProject, dump, load } from './support/dump.js';
import { assertHolds, pdf, upload } from './support/full_texts.js';
import { ctl, dataOf, restore } from './support/integrity.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { stop, verified } from './support/upgrade.js';

// The laptop has an embedded store of its own, and takes the server's tokens.
let server: Daemon, laptop: Daemon;
before(async () => {
  server = await Daemon.start();
  laptop = await server.beside({ store: 'embedded' });
  laptop.token = (subject, scope) => server.token(subject, scope);
});
after(() => laptop.done().then(() => server.done()));

function follow(review: Review, daemon: Daemon): void {
  Object.assign(review, { daemon });
  review.admin.moveTo(daemon);
}

test('a review moves to a server and back with the same exports, files and drafts, and takes new work', async () => {
  const chain = await Chain.ready(laptop, 4),
    { review, ada } = chain,
    report = pdf(700_000),
    first = review.studies[0]!;
  await body(ada.ask('PUT', '/v1/me', { body: { name: 'Ada Иванова' } }));
  await body(upload(review, ada, first, report));
  await chain.include(first);
  await chain.extract(chain.ben, first, 'complete');
  const { tab } = await review.worked(ada, { screening: false }),
    cited = await archive(review);
  for (const [at, daemon] of [server, laptop].entries()) {
    const { manifest } = await archive(review, '--files', '--names'),
      file = dump(review),
      study = review.studies[at + 1]!;
    deleteProject(review);
    assert.match(load(daemon, file, 0, '--keep-members'), new RegExp(`^${review.project}\n[^]*findings +0`));
    follow(review, daemon);
    ada.moveTo(daemon);
    assert.deepEqual(
      (await archive(review, '--files', '--names', '--as-of', manifest.cut.asOf)).manifest.files,
      manifest.files,
    );
    await assertHolds(review, first, report);
    assert.deepEqual(await tab.typed(), { participants: 2 });
    assert.equal((await body(ada.get('/v1/projects'))).items.length, 1);
    await chain.include(study);
    await chain.extract(ada, study, 'complete');
    assert.deepEqual((await archive(review, '--as-of', cited.manifest.cut.asOf)).versioned, cited.versioned);
    await verified(review);
  }
});

test('a dump brings back neither access, an invitation, a deleted file nor an erased name', async () => {
  const other = await Review.create(server, 'Another review'),
    review = await Review.ready(server),
    ada = await review.member('reviewer');
  const { admin, path } = review,
    secret = newKey();
  await body(ada.ask('PUT', '/v1/me', { body: { name: 'Ada' } }));
  await body(ada.post(`${review.session()}/complete`, review.body({ randomised: false })));
  await body(admin.post(`${path}/invitations`, { roles: ['admin'], secret }));
  await body(
    admin.ask(
      'DELETE',
      `${path}/files/${(await body(upload(review, admin, review.studies[0]!, '%PDF-withdrawn'))).id}`,
    ),
  );
  const file = dump(review);
  for (const absent of [
    secret,
    'Another review',
    Buffer.from(other.project.replaceAll('-', ''), 'hex'),
    '%PDF-withdrawn',
  ])
    assert.ok(!readFileSync(file).includes(absent));
  deleteProject(review);
  await body(ada.ask('DELETE', `/v1/people/${ada.id}`, { key: null }));
  assert.match(load(server, file), /Nobody has access yet/);
  await admin.refused('NotFound', 'GET', path);
  assert.ok(ctl(['member', 'list', '--control', server.control, '--project', review.project]).includes(ada.id));
  ctl(['member', 'set', '--control', server.control, '--project', review.project, admin.id, 'admin']);
  await ada.refused('NotFound', 'GET', path);
  assert.deepEqual((await body(admin.get(`${path}/invitations`))).items, []);
  const { cells } = await archive(review, '--names');
  assert.deepEqual([cells('answers.csv', 'reviewer/id'), cells('people.csv', 'reviewer/name')], [[ada.id], ['', '']]);
  assert.match((await admin.get(`${path}/audit-log`)).text, /LoadProject/);
});

test('an administrator gets a dump only of an archived project, after an audited request of their own', async () => {
  const review = await Review.ready(server),
    { admin, path } = review,
    colleague = await review.askToSeeAll(await review.member('admin'));
  assert.equal((await admin.refused('Refused', 'POST', `${path}/dump-requests`))['reason'], 'enrolment');
  const archiving = await body(admin.post(`${path}/enrolment`, { enrolled: false }));
  for (const query of ['', `?request=${archiving.commandId}`])
    await admin.refused('NotFound', 'GET', `${path}/dump${query}`);
  const url = `${path}/dump?request=${(await body(admin.ask('POST', `${path}/dump-requests`))).commandId}`;
  assert.match((await admin.get(url)).text, /^EVDDUMP\n/);
  assert.match((await admin.get(`${path}/audit-log`)).text, /RequestProjectDump/);
  await colleague.refused('NotFound', 'GET', url);
  await body(admin.post(`${path}/enrolment`, { enrolled: true }));
  await admin.refused('Refused', 'GET', url);
});

test('a bad dump is refused with its cause, and an interrupted load is erased or continued', async () => {
  const review = await Review.ready(laptop),
    file = dump(review),
    bytes = readFileSync(file),
    blocks = blocksOf(bytes);
  const changed = (at: number) => Buffer.from(bytes).fill(bytes[at]! ^ 64, at, at + 1);
  const newer = changed(10).subarray(0, 80);
  assert.match(load(laptop, file, 3), /already exists/);
  for (const [parts, cause] of [
    [blocks.slice(0, -1), /cut short/],
    [[changed(500)], /damaged/],
    [[blocks[0]!, ...blocks.slice(2)], /damaged/],
    [[bytes, bytes], /damaged/],
    [[gzipSync(bytes)], /not a project dump/],
    [[changed(8)], /newer version/],
    [[newer, createHash('sha256').update(newer).digest()], /newer version/],
  ] as const) {
    writeFileSync(`${file}.bad`, Buffer.concat(parts));
    assert.match(load(server, `${file}.bad`, 1), cause);
  }
  const loadPart = async () => {
    for (const block of blocks.slice(0, 2))
      await body(asOperator(server, 'POST', `/v1/operator/projects/${review.project}/dump-blocks`, block));
    assert.ok(!(await asOperator(server, 'GET', '/v1/projects')).text.includes(review.project));
  };
  await loadPart();
  assert.match(ctl(['project', 'delete', '--control', server.control, review.project]), /erased +[1-9]/);
  await loadPart();
  load(server, file);
});

test('a form that is published again after a load is not confused with the deleted one', async () => {
  const review = await Review.ready(server),
    ada = await review.member('reviewer'),
    file = dump(review),
    key = newKey();
  for (const id of ['before', 'after']) {
    const form = await body(
      review.admin.post(
        `${review.path}/forms`,
        { name: 'F', capacity: { target: 1 }, questions: [{ id, label: id, kind: 'text' }] },
        key,
      ),
    );
    const stage = await body(review.admin.post(`${review.path}/stages`, { name: 'S', formId: form.id }));
    await body(review.admin.post(`${review.path}/forms/${form.id}/publications`, { baseVersion: 2 }));
    await body(
      ada.post(`${review.session(review.studies[0], form.id)}/save`, review.body({ [id]: 'x' }, { stage: stage.id })),
    );
    deleteProject(review);
    load(server, file, 0, '--keep-members');
  }
});

test('an import that was running continues after the load', async () => {
  const review = await Review.create(server),
    text = `title\n${Array.from({ length: 1500 }, (_, i) => `Study ${i}`).join('\n')}`;
  const { id } = (
    await review.admin.ask('POST', `${review.path}/imports`, { text, headers: { 'Content-Type': 'text/csv' } })
  ).json;
  load(laptop, dump(review), 0, '--keep-members');
  await laptop.kill(); // a start takes operations over at once, instead of within 30 seconds
  await laptop.restart();
  follow(review, laptop);
  const read = () => body(review.admin.get(`${review.path}/operations/${id}`));
  await until('the import', async () => (await read()).status === 'succeeded');
  assert.equal((await read()).counts.added, 1500);
  await verified(review);
});

test('a name that erasure leaves in typed text is found in a dump', async () => {
  const review = await Review.ready(laptop),
    zoe = await review.member('reviewer'),
    study = review.studies[0]!;
  await body(zoe.ask('PUT', '/v1/me', { body: { name: 'Zoë Ångström' } }));
  await body(review.admin.post(`${review.path}/studies/${study}/remove`, { reason: 'As ZOË ÅNGSTRÖM advised' }));
  await body(review.admin.post(`${review.path}/versions`, { name: 'For Ångström' }));
  const mentions = (name: string) => ctl(['person', 'mentions', dump(review), name]);
  assert.match(mentions('angstrom'), /^person .* name +Zoë Ångström$/m);

  ctl(['person', 'erase', zoe.id, '--control', laptop.control]);
  const left = mentions('angstrom');
  assert.doesNotMatch(left, /^person /m);
  assert.match(left, new RegExp(`^studyEvent .* ${study} +reason +As ZOË ÅNGSTRÖM advised$`, 'm'));
  assert.match(left, /^flowReport .* name +For Ångström$/m);
  assert.match(mentions('Lovelace'), /Fields that have this name: 0\./);
});

test('a damaged PDF fails the dump and review.zip until it is uploaded again', async () => {
  const review = await Review.ready(laptop),
    report = pdf(),
    attach = () => body(upload(review, review.admin, review.studies[0]!, report));
  const stored = `${dataOf(laptop)}/store/files/${review.project}-${(await attach()).sha256}`;
  rmSync(stored);
  writeFileSync(stored, pdf());
  const archive = () =>
    ctl([
      'export',
      'review',
      '--files',
      '-o',
      `${dataOf(laptop)}/review.zip`,
      '--project',
      review.project,
      '--server',
      laptop.api,
      '--token-file',
      token,
    ]);
  const token = `${dataOf(laptop)}/token`;
  writeFileSync(token, review.admin.token!, { mode: 0o600 });
  assert.throws(
    () => dump(review),
    new RegExp(`attach report.pdf to study ${review.studies[0]} again.*files delete`, 's'),
  );
  assert.throws(archive, /verify/);
  await attach();
  archive();
  load(server, dump(review));
});

test('one project is taken out of a restored backup', async () => {
  const review = await Review.ready(laptop),
    report = pdf();
  await body(upload(review, review.admin, review.studies[0]!, report));
  ctl(['backup', `${dataOf(laptop)}/nightly`, '--control', laptop.control]);
  deleteProject(review);
  await stop(laptop);
  restore(laptop, 'nightly');
  await laptop.restart();
  load(server, dump(review), 0, '--keep-members');
  follow(review, server);
  await assertHolds(review, review.studies[0]!, report);
  assert.equal((await body(review.admin.get(`${review.path}/integrity`))).discontinuities.length, 1);
});
