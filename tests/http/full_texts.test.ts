// A study's reports and supplements, and what the rest of a review does to them.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { request, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { until } from './locks/cluster.js';
import { Caller, newKey, type Schemas } from './support/caller.js';
import { Chain } from './support/chain.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { assertHolds, download, filesOf, pdf, sha256, upload } from './support/full_texts.js';
import { checked, ctl, dataOf, restore } from './support/integrity.js';
import { lock } from './support/locks.js';
import { merge, operate, read, split } from './support/merging.js';
import { republish, republishProfile } from './support/publishing.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { onMongoDB, stop, verified } from './support/upgrade.js';

const MIB = 1024 * 1024;
let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start({ 'file-max-mib': '3', 'project-files-max-mib': '4' });
});
after(() => daemon.done());

const retrieval = async (review: Review, study: string) => (await read(review, `studies/${study}`)).retrieval;
const freed = async () =>
  Number(/^evidenced_file_bytes_freed_total (\S+)/m.exec(await (await fetch(`${daemon.admin}/metrics`)).text())![1]);

test('a file is attached, listed, read in ranges and deleted', async () => {
  const review = await Review.ready(daemon),
    study = review.studies[0]!,
    bytes = pdf(1.5 * MIB),
    key = newKey();
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  await body(upload(review, ben, study, '<html>Tables</html>', 'name=tables.html&kind=supplement'));
  assert.equal(await retrieval(review, study), undefined);
  const query = `name=${encodeURIComponent('../M"ü\r\nller.pdf')}`,
    receipt = await body(upload(review, ada, study, bytes, query, key));
  assert.deepEqual(
    [receipt.sha256, receipt.alreadyAttached, await retrieval(review, study)],
    [sha256(bytes), false, 'retrieved'],
  );
  assert.deepEqual(await body(upload(review, ada, study, bytes, query, key)), receipt);
  const again = await body(upload(review, ben, study, bytes));
  assert.deepEqual([again.id, again.alreadyAttached], [receipt.id, true]);
  assert.deepEqual(
    (await filesOf(review, study, ada)).map((file) => [file.name, file.kind, file.mediaType, file.canDelete]),
    [
      ['M"ü__ller.pdf', 'report', 'application/pdf', true],
      ['tables.html', 'supplement', 'application/octet-stream', false],
    ],
  );

  const whole = await download(review, receipt.id);
  assert.ok(whole.bytes.equals(bytes));
  assert.deepEqual(
    ['content-length', 'x-content-type-options', 'content-disposition'].map((name) => whole.headers.get(name)),
    [`${bytes.length}`, 'nosniff', 'attachment; filename="M_____ller.pdf"; filename*=UTF-8\'\'M%22%C3%BC__ller.pdf'],
  );
  for (const [first, last] of [
    [0, 0],
    [131071, 131072],
    [100, 1400000],
    [bytes.length - 5, bytes.length - 1],
  ] as const) {
    const part = await download(review, receipt.id, { Range: `bytes=${first}-${last}` });
    assert.deepEqual(
      [part.status, part.headers.get('content-range'), part.bytes.equals(bytes.subarray(first, last + 1))],
      [206, `bytes ${first}-${last}/${bytes.length}`, true],
    );
  }
  const at = `${review.path}/files/${receipt.id}`,
    outside = await ben.get(at, { Range: `bytes=${bytes.length}-` });
  assert.deepEqual([outside.status, outside.headers.get('content-range')], [416, `bytes */${bytes.length}`]);
  assert.equal((await ben.get(at, { Range: 'bytes=0-7' })).text, '%PDF-1.7');
  assert.equal((await ben.get(at, { Range: 'bytes=0-7', 'If-Range': '"other"' })).status, 200);
  const unchanged = await ben.get(at, { 'If-None-Match': `"${receipt.sha256}"` });
  assert.deepEqual([unchanged.status, unchanged.headers.get('content-length')], [304, `${bytes.length}`]);
  assert.equal((await ben.ask('HEAD', at)).headers.get('content-length'), `${bytes.length}`);
  const other = await Review.create(daemon);
  await other.admin.refused('NotFound', 'GET', `${other.path}/files/${receipt.id}`);

  await ben.refused('Refused', 'DELETE', at);
  await body(ada.ask('DELETE', at));
  await ben.refused('NotFound', 'GET', at);
  assert.equal((await read(review, 'file-storage')).usedBytes, 19);
  await until('the sweep', async () => (await freed()) >= bytes.length);
  await verified(review);
});

test('bad files are refused by name, and large ones before they are sent', async () => {
  const review = await Review.ready(daemon, 2),
    [study, second] = review.studies as [string, string],
    bytes = pdf(3 * MIB);
  assert.match(
    (await upload(review, review.admin, study, '\n<!DOCTYPE html><title>Sign in</title>', 'name=a.pdf')).problem.detail,
    /web page/,
  );
  assert.match((await upload(review, review.admin, study, '')).problem.detail, /empty/);
  await body(upload(review, review.admin, study, bytes));
  const announce = async (person: Caller, size: number) => {
    const headers = {
      Authorization: `Bearer ${person.token}`,
      'Idempotency-Key': newKey(),
      'Content-Length': size,
      Expect: '100-continue',
    };
    const sent = request(`${daemon.api}${review.path}/studies/${second}/files`, { method: 'POST', headers });
    sent.on('continue', () => sent.destroy(new Error('the body was requested'))).flushHeaders();
    const [response] = (await once(sent, 'response')) as [IncomingMessage],
      { detail } = JSON.parse(await text(response));
    sent.destroy();
    return `${response.statusCode} ${detail}`;
  };
  assert.match(await announce(review.admin, 3 * MIB + 1), /^413 .* 3 MiB/);
  assert.match(await announce(review.admin, 2 * MIB), /^409 .* 3.0 of 4 MiB/);
  assert.match(await announce(new Caller(daemon), 2 * MIB), /^404/);
  await body(upload(review, review.admin, second, pdf(MIB)));
  assert.equal((await upload(review, review.admin, second, pdf())).problem.outcome, 'SizeLimitExceeded');
  assert.deepEqual(await read(review, 'file-storage'), {
    usedBytes: 4 * MIB,
    maxProjectBytes: 4 * MIB,
    maxFileBytes: 3 * MIB,
  });
});

test('files follow a merge and a split, survive removal, and keep a study when its import is undone', async () => {
  const review = await Review.ready(daemon, 2),
    [primary, alias] = review.studies as [string, string],
    [own, brought] = [pdf(), pdf()];
  const missing = async () => (await read(review, 'missing-full-texts')).items.map((study: any) => study.id);
  await body(upload(review, review.admin, alias, brought));
  assert.deepEqual(await missing(), [primary]);
  await merge(review, alias, primary);
  await assertHolds(review, primary, brought);
  assert.deepEqual(await missing(), []);
  assert.match((await upload(review, review.admin, alias, own)).problem.detail, /was merged/);
  const { items } = await body(
    review.admin.post(`${review.path}/file-matches`, { files: [{ path: `${alias}.pdf`, sha256: sha256(brought) }] }),
  );
  assert.deepEqual([items[0].result, items[0].studies[0].id], ['attached', primary]);
  await body(upload(review, review.admin, primary, own));
  await assertHolds(review, primary, own, brought);
  await verified(review);
  await split(review, alias);
  await assertHolds(review, primary, own);
  assert.equal(await retrieval(review, primary), 'retrieved');
  await body(review.admin.post(`${review.path}/studies/${alias}/remove`, { reason: 'Retracted' }));
  await body(review.admin.post(`${review.path}/studies/${alias}/restore`, {}));
  await assertHolds(review, alias, brought);

  const imported = await body(
    review.admin.finish(`${review.path}/imports`, {
      text: 'customId\nkept\ngone\n',
      headers: { 'Content-Type': 'text/csv' },
    }),
  );
  const kept = (await read(review, 'search?q=kept')).items[0].id;
  await body(upload(review, review.admin, kept, own, 'kind=supplement'));
  const { counts } = await body(review.admin.finish(`${review.path}/imports/${imported.id}/undo`));
  assert.deepEqual([counts.removed, counts.stayed, await missing()], [1, 1, [kept]]);
  await verified(review);
});

test('the missing full texts follow votes and retrieval, and a report returns a study to its stage', async () => {
  const chain = await Chain.ready(daemon, 3),
    { review, ada, ben } = chain,
    [first, second] = review.studies as [string, string];
  const missing = async (query = '') =>
    (await body(ben.get(`${review.path}/missing-full-texts${query}`))).items.map((study: any) => study.title).sort();
  assert.deepEqual(await missing(), []);
  for (const study of [first, second]) await chain.screen(study, 'include');
  await body(ada.post(`${review.path}/studies/${first}/retrieval`, { status: 'notRetrieved', baseStatus: null }));
  assert.deepEqual([await missing(), await missing(`?stage=${review.stage}`)], [['Study 0', 'Study 1'], []]);
  await body(upload(review, ada, first, pdf()));
  assert.deepEqual((await ben.get(`${review.path}/missing-full-texts.ris`)).text.match(/^TI {2}- .*\d/gm), [
    'TI  - Study 1',
  ]);
  await chain.screen(second, 'exclude');
  assert.deepEqual([await missing(), (await chain.fullText.next(ben)).study], [[], first]);
  await chain.screen(first, 'exclude');
  assert.equal((await filesOf(review, first)).length, 1);
  await body(review.admin.post(`${review.path}/members`, { investigatorId: ada.id, roles: [] }));
  const [file] = await filesOf(review, first);
  await ada.refused('NotFound', 'GET', `${review.path}/files/${file!.id}`);
  await verified(review);
});

test('each page of the missing full texts is full, however many studies lie between them', async () => {
  const review = await Review.create(daemon);
  await review.addForm();
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  const reviewer = await review.member('reviewer');
  const titled = (from: number, count: number) => Array.from({ length: count }, (_, i) => ({ title: `T${from + i}` }));
  const pagesOf = async (query: string) => {
    const pages: string[][] = [];
    for (let cursor: string | null = ''; cursor !== null;) {
      const { items, next }: Schemas['MissingFullTextPage'] = await read(
        review,
        `missing-full-texts?${query}${cursor}`,
      );
      pages.push(items.map(({ id }) => id));
      cursor = next && `&cursor=${next}`;
    }
    return pages;
  };
  for (let from = 0; from < 1200; from += 100) await review.addStudies(titled(from, 100));
  const all = await pagesOf('limit=500');
  assert.deepEqual([all.map((page) => page.length), new Set(all.flat())], [[500, 500, 200], new Set(review.studies)]);
  assert.equal((await review.admin.get(`${review.path}/missing-full-texts.ris`)).text.match(/^TI /gm)!.length, 1200);

  const included = [0, 600, 1199].map((at) => all.flat()[at]!);
  const settings = { baseVersion: 1, requiresInclude: screening.profile };
  await operate(review, `stages/${review.stage}/settings`, settings);
  assert.deepEqual(await pagesOf('limit=2'), [[]]);
  for (const study of included) await body(screening.decide(reviewer, study, 'include'));
  assert.deepEqual(await pagesOf('limit=2'), [included.slice(0, 2), included.slice(2)]);
  assert.deepEqual(await pagesOf('limit=3'), [included]);
});

test('a study that is excluded at full text is not missing for those who may see that', async () => {
  const chain = await Chain.ready(daemon, 1),
    { review, ada, ben } = chain,
    study = review.studies[0]!;
  const missing = async (person: Caller) => (await body(person.get(`${review.path}/missing-full-texts`))).items.length;
  await chain.screen(study, 'include');
  assert.equal(await missing(review.admin), 1);
  await body(chain.fullText.decide(ada, study, 'exclude'));
  assert.deepEqual([await missing(review.admin), await missing(ben)], [0, 1]);
});

test('uploads and deletions take a lock token', { skip: onMongoDB }, async () => {
  const review = await Review.ready(daemon),
    { admin } = review,
    study = `${review.path}/studies/${review.studies[0]}`;
  const send = (token: string, size: number) =>
    admin.ask('POST', `${study}/files`, {
      text: pdf(size),
      headers: { 'Content-Type': 'application/pdf', 'Lock-Token': token },
    });
  const old = await lock(admin, study),
    { id } = await body(send(old, 1.5 * MIB));
  await body(admin.post(`${study}/lock/release`, { token: old }));
  assert.equal((await send(old, 1000)).problem.outcome, 'LockNotHeld');
  await admin.refused('LockNotHeld', 'DELETE', `${review.path}/files/${id}`, { headers: { 'Lock-Token': old } });
  await body(
    admin.ask('DELETE', `${review.path}/files/${id}`, { headers: { 'Lock-Token': await lock(admin, study) } }),
  );
  await assertHolds(review, review.studies[0]!);
});

test('deleting the file of a colleague is audited', async () => {
  const review = await Review.ready(daemon),
    study = review.studies[0]!,
    ada = await review.member('reviewer');
  for (const [person, name] of [
    [ada, 'own.pdf'],
    [review.admin, 'hers.pdf'],
  ] as const) {
    const { id } = await body(upload(review, ada, study, pdf(), `name=${name}`));
    await body(person.ask('DELETE', `${review.path}/files/${id}`));
  }
  assert.deepEqual((await review.admin.get(`${review.path}/audit-log`)).text.match(/DeleteFile|\w+\.pdf/g), [
    'DeleteFile',
    'hers.pdf',
  ]);
});

test('attaching the same report again returns a study that was marked as not retrieved', async () => {
  const review = await Review.ready(daemon),
    study = review.studies[0]!,
    bytes = pdf();
  await body(upload(review, review.admin, study, bytes));
  await body(
    review.admin.post(`${review.path}/studies/${study}/retrieval`, { status: 'notRetrieved', baseStatus: 'retrieved' }),
  );
  await body(upload(review, review.admin, study, bytes, 'kind=supplement'));
  assert.equal(await retrieval(review, study), 'notRetrieved');
  assert.equal((await body(upload(review, review.admin, study, bytes))).alreadyAttached, true);
  assert.deepEqual(
    [await retrieval(review, study), (await filesOf(review, study)).map((file) => file.kind)],
    ['retrieved', ['report']],
  );
  await verified(review);
});

test('files outlast publications and a completed stage, and a late report shows as work in it', async () => {
  const chain = await Chain.ready(daemon, 2),
    { review, ada, fullText } = chain,
    [early, late] = review.studies as [string, string],
    bytes = pdf();
  await body(upload(review, ada, early, bytes));
  await chain.include(early);
  await chain.screen(late, 'include');
  await body(ada.post(`${review.path}/studies/${late}/retrieval`, { status: 'notRetrieved', baseStatus: null }));
  await republish(review, [{ id: 'funding', label: 'Funding', kind: 'text' }]);
  await republishProfile(review, fullText.profile, { criteria: 'Adults only', agreement: { mode: 'single' } });
  await assertHolds(review, early, bytes);

  await operate(review, `stages/${fullText.stage}/complete`);
  const { id } = await body(upload(review, ada, early, pdf(), 'kind=supplement'));
  await body(ada.ask('DELETE', `${review.path}/files/${id}`));
  await assertHolds(review, early, bytes);
  assert.equal((await chain.readiness(fullText.path)).arrivals, 0);
  await body(upload(review, ada, late, pdf()));
  assert.equal((await chain.readiness(fullText.path)).arrivals, 1);
  assert.equal((await fullText.decide(ada, late, 'include', { profileVersion: 2 })).problem.outcome, 'StageCompleted');
  await body(review.admin.finish(`${fullText.path}/reopen`, { body: { reason: 'A report arrived' } }));
  assert.equal((await fullText.next(ada)).study, late);
  await verified(review);
});

test('review.zip as of an earlier time has the files of that time that still exist', async () => {
  const review = await Review.ready(daemon),
    study = review.studies[0]!,
    zip = `${dataOf(daemon)}/as-of.zip`;
  const attach = (name: string) => body(upload(review, review.admin, study, pdf(), `name=${name}`));
  const exported = async (query = '') => {
    const response = await fetch(`${daemon.api}${review.path}/exports/review.zip?files=true${query}`, {
      headers: { Authorization: `Bearer ${review.admin.token}` },
    });
    writeFileSync(zip, Buffer.from(await response.arrayBuffer()));
    const rows = parseRecords(execFileSync('unzip', ['-p', zip, 'files.csv']).toString());
    for (const row of rows) assert.equal(sha256(execFileSync('unzip', ['-p', zip, row['path']!])), row['sha256']);
    return { asOf: response.headers.get('as-of')!, names: rows.map((row) => row['name']).sort() };
  };
  await attach('kept.pdf');
  const deleted = await attach('deleted.pdf'),
    { asOf, names } = await exported();
  assert.deepEqual(names, ['deleted.pdf', 'kept.pdf']);
  await attach('later.pdf');
  await body(review.admin.ask('DELETE', `${review.path}/files/${deleted.id}`));
  assert.deepEqual(
    [(await exported(`&asOf=${asOf}`)).names, (await exported()).names],
    [['kept.pdf'], ['kept.pdf', 'later.pdf']],
  );
});

test('deleting a file or its project returns the disk space', { skip: onMongoDB }, async (context) => {
  const own = await Daemon.start(),
    store = `${dataOf(own)}/store/files`;
  context.after(() => own.done());
  const usedMib = () =>
    readdirSync(store).reduce(
      (sum, name) => sum + (statSync(`${store}/${name}`, { throwIfNoEntry: false })?.size ?? 0),
      0,
    ) / MIB;
  const review = await Review.ready(own),
    study = review.studies[0]!,
    kept = pdf(2 * MIB);
  await body(upload(review, review.admin, study, kept));
  const { id } = await body(upload(review, review.admin, study, pdf(2 * MIB)));
  assert.equal(usedMib(), 4);
  await body(review.admin.ask('DELETE', `${review.path}/files/${id}`));
  await until('the space of the file', async () => usedMib() < 3);
  await assertHolds(review, study, kept);
  await body(review.admin.post(`${review.path}/enrolment`, { enrolled: false }));
  await body(review.admin.ask('DELETE', review.path));
  await until('the space of the project', async () => usedMib() < 1);
});

test('who uploaded a file, and when, is hidden with their vote', async () => {
  const review = await Review.ready(daemon),
    study = review.studies[0]!,
    screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  const [ada, ben, both] = [
    await review.member('reviewer'),
    await review.member('reviewer'),
    await review.member('reviewer', 'reconciler'),
  ];
  await body(screening.decide(ada, study, 'include'));
  await body(upload(review, ada, study, pdf()));
  const sees = (...people: Caller[]) =>
    Promise.all(
      people.map(async (person) => {
        const [file] = await filesOf(review, study, person);
        assert.equal(file!.uploadedAt === undefined, file!.uploadedBy === undefined);
        return file!.uploadedBy === ada.id;
      }),
    );
  assert.deepEqual(await sees(ada, review.admin, ben, both), [true, true, false, false]);
  await body(screening.decide(both, study, 'include'));
  assert.deepEqual(await sees(ben, both), [false, true]);
});

test('an archived project serves its files and takes none, and deleting it frees them', async () => {
  const review = await Review.ready(daemon),
    study = review.studies[0]!,
    bytes = pdf(MIB),
    earlier = await freed();
  const { id } = await body(upload(review, review.admin, study, bytes));
  await body(review.admin.post(`${review.path}/enrolment`, { enrolled: false }));
  assert.equal((await upload(review, review.admin, study, pdf())).problem['reason'], 'enrolment');
  await review.admin.refused('Refused', 'DELETE', `${review.path}/files/${id}`);
  await assertHolds(review, study, bytes);
  await body(review.admin.ask('DELETE', review.path));
  await until('the erasure', async () => (await freed()) >= earlier + bytes.length);
});

test('evidencectl uploads the files of a directory that match one study, resumes, and exports them', async () => {
  const review = await Review.create(daemon),
    root = dataOf(daemon),
    folder = `${root}/pdfs`;
  await review.addStudies([
    { title: 'By path', pdfRelativePath: 'library\\2019\\Müller.pdf' },
    { title: 'By name', doi: '10.1000/a.1', customId: 'S2' },
    { title: 'Twin', pdfRelativePath: 'a/twin.pdf' },
    { title: 'Other twin', pdfRelativePath: 'b/twin.pdf' },
    { title: 'Paywalled', customId: 'S5' },
  ]);
  const files = {
    '2019/Müller.pdf': pdf(1.2 * MIB),
    '10.1000_A.1.pdf': pdf(),
    'S2_appendix.pdf': pdf(),
    'twin.pdf': pdf(),
    'stray.pdf': pdf(),
    '.DS_Store': pdf(),
    'S5.pdf': '<html>',
  };
  mkdirSync(`${folder}/2019`, { recursive: true });
  for (const [name, bytes] of Object.entries(files)) writeFileSync(`${folder}/${name}`, bytes);
  writeFileSync(`${root}/token`, review.admin.token, { mode: 0o600 });
  const run = (status: number, ...words: string[]) =>
    ctl([...words, '--server', daemon.api, '--token-file', `${root}/token`, '--project', review.project], status);
  assert.match(
    run(0, 'files', 'upload', folder, '--dry-run'),
    /twin.pdf +ambiguous .*\ntwin.pdf +ambiguous [^]*4 to upload, 0 already attached, 1 ambiguous, 1 unmatched/,
  );
  assert.match(run(0, 'files', 'storage'), /usedBytes\W+0\n/);
  assert.match(
    run(3, 'files', 'upload', folder),
    /web page[^]*S5.pdf is skipped[^]*3 uploaded, 0 already attached, 1 ambiguous, 1 unmatched, 1 failed/,
  );
  assert.deepEqual(
    run(0, 'files', 'missing')
      .match(/Twin|Other twin|Paywalled|By \w+/g)!
      .sort(),
    ['Other twin', 'Paywalled', 'Twin'],
  );
  writeFileSync(`${folder}/S5.pdf`, files['stray.pdf']);
  assert.match(run(0, 'files', 'upload', folder), /1 uploaded, 3 already attached/);
  assert.match(
    run(0, 'files', 'list', '--study', review.studies[1]!),
    /report +1000 +10.1000_A.1.pdf\n.*supplement +1000 +S2_appendix.pdf/,
  );

  const id = run(0, 'files', 'attach', `${folder}/twin.pdf`, '--study', review.studies[2]!).trim();
  run(0, 'files', 'download', id, '-o', `${root}/copy.pdf`);
  assert.ok(readFileSync(`${root}/copy.pdf`).equals(files['twin.pdf']));
  run(0, 'files', 'missing', '-o', `${root}/missing.ris`);
  assert.deepEqual(readFileSync(`${root}/missing.ris`, 'utf8').match(/^TI.*/gm), ['TI  - Other twin']);
  run(0, 'files', 'delete', id);

  const unzip = (name: string) => execFileSync('unzip', ['-p', `${root}/review.zip`, name], { maxBuffer: 4 * MIB });
  run(0, 'export', 'review', '--files', '-o', `${root}/review.zip`);
  const rows = parseRecords(unzip('files.csv').toString());
  assert.deepEqual(rows.map((row) => row['name']).sort(), [
    '10.1000_A.1.pdf',
    'Müller.pdf',
    'S2_appendix.pdf',
    'S5.pdf',
  ]);
  for (const row of rows) assert.equal(sha256(unzip(row['path']!)), row['sha256']);
  assert.equal(
    JSON.parse(unzip('manifest.json').toString()).files.find((file: any) => file.name === 'files.csv').sha256,
    sha256(unzip('files.csv')),
  );
  run(0, 'export', 'review', '-o', `${root}/review.zip`);
  assert.ok(!unzip('manifest.json').includes('files.csv'));
});

test('a backup restores every byte', { skip: onMongoDB }, async () => {
  const review = await Review.ready(daemon),
    study = review.studies[0]!,
    bytes = pdf(2 * MIB + 1);
  await body(upload(review, review.admin, study, bytes));
  ctl(['backup', `${dataOf(daemon)}/backup`, '--control', daemon.control]);
  await body(upload(review, review.admin, study, pdf()));
  await stop(daemon);
  restore(daemon, 'backup');
  await daemon.restart();
  await assertHolds(review, study, bytes);
  await checked(review);
  await verified(review);
});

// The file has three chunks, so the fourth commit attaches it.
test('kill -9 during an upload leaves the whole file or none', async (context) => {
  const own = await Daemon.start();
  context.after(() => own.done());
  const review = await Review.ready(own, 3);
  await stop(own);
  for (const [at, point] of ['commit-known:2', 'derived:4', 'commit-known:4'].entries()) {
    const study = review.studies[at]!,
      bytes = pdf(300_000),
      key = newKey(),
      isWhole = point === 'commit-known:4';
    await own.restart({ EVIDENCED_CRASH_AT: point });
    await assert.rejects(upload(review, review.admin, study, bytes, '', key));
    assert.equal(await own.ended(), 'SIGKILL');
    await own.restart();
    await assertHolds(review, study, ...(isWhole ? [bytes] : []));
    assert.equal(await retrieval(review, study), isWhole ? 'retrieved' : undefined);
    await verified(review);
    await body(upload(review, review.admin, study, bytes, '', key));
    await assertHolds(review, study, bytes);
    await stop(own);
  }
});

test('a colleague flags a file, which notifies its uploader, and a person confirms it', async () => {
  const review = await Review.ready(daemon),
    [study] = review.studies as [string];
  const [ada, ben] = [await review.member('reviewer'), await review.member('reviewer')];
  const { id } = await body(upload(review, ada, study, pdf()));
  const url = `${review.path}/files/${id}/check`;
  const notices = async () =>
    (await body(ada.get(`${review.path}/inbox`))).items.filter((item: Schemas['NoticeView']) => item.flaggedFile);
  for (const person of [ben, review.admin]) await body(person.post(url, { check: 'flagged' }));
  assert.equal((await filesOf(review, study, ada))[0]!.check, 'flagged');
  assert.deepEqual(
    (await notices()).map(({ subjectId, studyId }: Schemas['NoticeView']) => [subjectId, studyId]),
    [[id, study]],
  );
  assert.equal((await notices())[0].resolved, false);
  await ada.refused('StaleBase', 'POST', url, { body: { check: 'confirmed' } });
  await body(ada.post(url, { check: 'confirmed', baseCheck: 'flagged' }));
  assert.equal((await filesOf(review, study, ben))[0]!.check, 'confirmed');
  assert.equal((await notices())[0].resolved, true);
  await body(ben.post(url, { check: 'flagged', baseCheck: 'confirmed' }));
  assert.equal((await notices())[0].resolved, false);
  await body(ada.ask('DELETE', `${review.path}/files/${id}`));
  assert.equal((await notices())[0].resolved, true);
  ctl(['verify', '--control', daemon.control, '--project', review.project]);
  await ben.refused('NotFound', 'POST', url, { body: { check: 'flagged' } });
});
