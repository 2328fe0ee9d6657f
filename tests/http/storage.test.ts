// What the embedded store keeps on its disk: full texts as files, backups, and the reserve.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statfsSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { dirname, resolve } from 'node:path';
import { test, type TestContext } from 'node:test';
import { until } from './locks/cluster.js';
import { Browser, operatorLink, ORIGIN } from './support/browser.js';
import { Daemon } from './support/daemon.js';
import { assertHolds, download, flipBit, pdf, sha256, upload } from './support/full_texts.js';
import { checked, ctl, dataOf, evidencectl, largestTable, restore } from './support/integrity.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';
import { onMongoDB, stop, verified } from './support/upgrade.js';

const MIB = 1024 * 1024,
  embedded = { skip: onMongoDB };

async function start(context: TestContext, environment: Record<string, string> = {}) {
  const daemon = await Daemon.start({}, environment);
  context.after(() => daemon.done());
  const review = await Review.ready(daemon, 2);
  return { daemon, review, study: review.studies[0]!, data: dataOf(daemon) };
}

const nameOf = (review: Review, bytes: Uint8Array) => `files/${review.project}-${sha256(bytes)}`;
const pathOf = (review: Review, bytes: Uint8Array) => `${dataOf(review.daemon)}/store/${nameOf(review, bytes)}`;
const backUp = (daemon: Daemon, to: string, status = 0) =>
  ctl(['backup', to, '--control', daemon.control, '--wait', '0'], status);
const nightly = (daemon: Daemon) =>
  spawnSync('bin/evidenced-backup', {
    encoding: 'utf8',
    env: { PATH: `${dirname(evidencectl)}:${process.env['PATH']}`, EVIDENCED_DATA: dataOf(daemon) },
  });

/** Restarts with the reserve that `choose` derives from the free and the total MiB. False: `free-mib` cannot be that large. */
async function setReserve(daemon: Daemon, choose: (free: number, total: number) => number): Promise<boolean> {
  const { bavail, blocks, bsize } = statfsSync(dataOf(daemon)),
    mib = Math.round(choose((bavail * bsize) / MIB, (blocks * bsize) / MIB));
  if (mib > 1_048_576) return false;
  await stop(daemon);
  await daemon.restart({}, { 'free-mib': `${mib}` });
  return true;
}

test(
  'a damaged file is named, is not delivered, harms nothing else, and is repaired by an upload',
  embedded,
  async (context) => {
    const { daemon, review, study, data } = await start(context),
      bytes = pdf(1.5 * MIB),
      other = pdf(),
      path = pathOf(review, bytes);
    const { id } = await body(upload(review, review.admin, study, bytes, 'name=trial.pdf'));
    await body(upload(review, review.admin, review.studies[1]!, other));
    for (const [at, damage] of [
      () => flipBit(path, 1_200_000),
      () => truncateSync(path, 200_000),
      () => rmSync(path),
    ].entries()) {
      damage();
      assert.match(
        (await review.admin.get(`${review.path}/verification`)).text,
        new RegExp(`attach trial.pdf to study ${study} again`),
      );
      assert.notEqual(
        await download(review, id).then(
          ({ status }) => status,
          () => 'cut',
        ),
        200,
      );
      assert.equal((await download(review, id, { Range: 'bytes=1200000-1200001' })).status, 503);
      await assertHolds(review, review.studies[1]!, other);
      backUp(daemon, `${data}/backup-${at}`);
      assert.equal((await body(upload(review, review.admin, study, bytes))).alreadyAttached, true);
      assert.ok(readFileSync(path).equals(bytes));
      await verified(review);
    }

    flipBit(path, 5);
    backUp(daemon, `${data}/backup`);
    await stop(daemon);
    assert.match(restore(daemon, 'backup'), /Damaged full texts in the backup: 1,/);
    await daemon.restart();
    const { findings, writable } = await checked(review);
    assert.deepEqual([findings, writable], [1, true]);
    await body(upload(review, review.admin, study, bytes));
    await assertHolds(review, study, bytes);
  },
);

test('`files upload --repair` sends only the damaged files of a folder again', embedded, async (context) => {
  const { daemon, review, data } = await start(context),
    [damaged, sound] = [pdf(1.5 * MIB), pdf()],
    folder = mkdtempSync(`${data}/pdfs-`),
    token = `${data}/token`;
  await review.addStudies([
    { title: 'Damaged', pdfRelativePath: 'a.pdf' },
    { title: 'Sound', pdfRelativePath: 'b.pdf' },
  ]);
  writeFileSync(`${folder}/a.pdf`, damaged);
  writeFileSync(`${folder}/b.pdf`, sound);
  writeFileSync(token, review.admin.token!, { mode: 0o600 });
  const send = (...flags: string[]) =>
    ctl([
      'files',
      'upload',
      folder,
      '--project',
      review.project,
      '--server',
      daemon.api,
      '--token-file',
      token,
      ...flags,
    ]);
  assert.match(send(), /2 uploaded/);
  for (const damage of [(path: string) => flipBit(path, 1_200_000), rmSync]) {
    damage(pathOf(review, damaged));
    assert.match(send('--repair'), /were repaired: 1\./);
    await assertHolds(review, review.studies[2]!, damaged);
  }
  await verified(review);
});

test(
  'an incomplete backup is refused, and one without an inventory is restored with a warning',
  embedded,
  async (context) => {
    const { daemon, review, study, data } = await start(context),
      bytes = pdf(),
      copy = `${data}/copy`;
    await body(upload(review, review.admin, study, bytes));
    backUp(daemon, `${data}/backup/`);
    const named = (pattern: RegExp) => `${copy}/${readdirSync(copy).find((name) => pattern.test(name))}`;
    const shorten = (path: string) => truncateSync(path, statSync(path).size - 20);
    const rows: [() => void, number, RegExp][] = [
      [() => shorten(named(/^MANIFEST/)), 1, /MANIFEST-\d+ has the wrong size/],
      [() => flipBit(named(/\.sst$/), 10), 1, /\.sst has the wrong SHA-256/],
      [() => rmSync(`${copy}/${nameOf(review, bytes)}`), 1, /files\/\S+ is missing/],
      [() => shorten(`${copy}/INVENTORY`), 1, /INVENTORY is truncated/],
      [() => rmSync(`${copy}/INVENTORY`), 0, /no INVENTORY.* not checked/],
    ];
    for (const [damage, status, message] of rows) {
      cpSync(`${data}/backup`, copy, { recursive: true });
      damage();
      assert.match(ctl(['restore', copy, '--data', `${data}/restored`], status), message);
      assert.equal(existsSync(`${data}/restored/store`), status === 0);
    }
  },
);

test('14 backups of three projects with deletions store each file once', embedded, async (context) => {
  const { daemon, review, study, data } = await start(context),
    reviews = [review, await Review.ready(daemon), await Review.ready(daemon)];
  const first = pdf(MIB),
    { id } = await body(upload(review, review.admin, study, first));
  for (let night = 0; night < 14; night++) {
    const receipts = await Promise.all(
      reviews.map((each) => body(upload(each, each.admin, each.studies.at(-1)!, pdf(MIB)))),
    );
    backUp(daemon, `${data}/backup-${night}`);
    await body(review.admin.ask('DELETE', `${review.path}/files/${night === 0 ? id : receipts[0].id}`));
  }
  await until('the deletion', async () => !existsSync(pathOf(review, first)));
  const ratio = parseInt(execFileSync('du', ['-sk', data], { encoding: 'utf8' })) / 1024 / (1 + 14 * 3);
  context.diagnostic(`disk use is ${ratio.toFixed(2)} times the distinct bytes`);
  assert.ok(ratio <= 1.2);
  await stop(daemon);
  assert.doesNotMatch(restore(daemon, 'backup-0'), /INVENTORY|Damaged/);
  await daemon.restart();
  await assertHolds(review, study, first);
});

test('a start deletes a file that a crash left without a record, and nothing else', embedded, async (context) => {
  const { daemon, review, study, data } = await start(context),
    [kept, orphan] = [pdf(), pdf()];
  await body(upload(review, review.admin, study, kept));
  await stop(daemon);
  for (const path of [pathOf(review, orphan), `${data}/store/files/notes.txt`]) writeFileSync(path, orphan);
  await daemon.restart();
  await until('the collection', async () => !existsSync(pathOf(review, orphan)));
  await assertHolds(review, study, kept);
  assert.ok(existsSync(`${data}/store/files/notes.txt`));
});

test(
  'uploads stop above the reserve, and inside it one can still free space, end access and back up elsewhere',
  embedded,
  async (context) => {
    const { daemon, review, study, data } = await start(context),
      { admin, path } = review,
      [one, two] = [pdf(), pdf()];
    const ada = await review.member('reviewer'),
      { id } = await body(upload(review, ada, study, one));
    await body(upload(review, ada, study, two));
    if (!(await setReserve(daemon, (free, total) => free - Math.min(1024, total / 10) / 2)))
      return context.skip('the disk is too large');
    assert.match((await upload(review, ada, study, pdf())).problem.detail, /too little space for uploads/);
    await admin.refused('StoreFull', 'POST', `${path}/imports`, {
      text: 'title\nMore\n',
      headers: { 'Content-Type': 'text/csv' },
    });
    await review.addStudies([{ title: 'Other work goes on' }]);

    if (!(await setReserve(daemon, (free) => 1.3 * free))) return context.skip('the disk is too large');
    await admin.refused('StoreFull', 'POST', `${path}/studies/${study}/remove`, { body: { reason: 'Retracted' } });
    await body(admin.post(`${path}/members`, { investigatorId: ada.id, roles: [] }));
    await body(admin.ask('DELETE', `${path}/files/${id}`));
    await until('the space of the file', async () => !existsSync(pathOf(review, one)));
    const disk = ['/dev/shm', resolve('build')].find((each) => statSync(each).dev !== statSync(data).dev)!;
    const elsewhere = mkdtempSync(`${disk}/evidenced-backup-`);
    context.after(() => rmSync(elsewhere, { recursive: true }));
    backUp(daemon, `${elsewhere}/backup`);
    await body(admin.post(`${path}/enrolment`, { enrolled: false }));
    await body(admin.ask('DELETE', path));
    await until('the space of the project', async () => !existsSync(pathOf(review, two)));

    await stop(daemon);
    renameSync(`${data}/store`, `${data}/before`);
    ctl(['restore', `${elsewhere}/backup`, '--data', data]);
    await daemon.restart();
    await assertHolds(review, study, two);
  },
);

test('people sign in on a full disk', embedded, async (context) => {
  const daemon = await Daemon.start({ 'sign-in-url': ORIGIN });
  context.after(() => daemon.done());
  if (!(await setReserve(daemon, (free) => 1.3 * free))) return context.skip('the disk is too large');
  const ada = await Browser.signedIn(daemon, await operatorLink(daemon));
  assert.equal((await ada.ask('POST', '/v1/projects', { name: 'Asthma' })).problem.outcome, 'StoreFull');
});

test('on a full disk the nightly backup deletes old ones, but not the last good one', embedded, async (context) => {
  const { daemon, data } = await start(context),
    backups = () => readdirSync(`${data}/backups`).sort();
  for (let night = 0; night < 3; night++) assert.equal(nightly(daemon).status, 0);
  const [, good, damaged] = backups();
  flipBit(`${data}/backups/${damaged}/CURRENT`, 0);
  if (!(await setReserve(daemon, (free) => 1.3 * free))) return context.skip('the disk is too large');
  const { status, stderr } = nightly(daemon);
  assert.notEqual(status, 0);
  assert.deepEqual(backups(), [good, damaged], stderr);
});

test(
  'a backup of a store that has lost a file says so, and does not displace the one that has it',
  embedded,
  async (context) => {
    const { daemon, review, study, data } = await start(context),
      bytes = pdf(),
      backups = () => readdirSync(`${data}/backups`).sort();
    await body(upload(review, review.admin, study, bytes));
    assert.equal(nightly(daemon).status, 0);
    rmSync(pathOf(review, bytes));
    assert.match(nightly(daemon).stderr, /has lost full texts/);
    const byHand = spawnSync(
      `${process.env['EVIDENCED_BIN']}/evidencectl`,
      ['backup', `${data}/by-hand`, '--control', daemon.control],
      { encoding: 'utf8' },
    );
    assert.match(byHand.stderr, /lacks full texts/);
    const [good, lacking] = backups();
    assert.match(
      ctl(['restore', `${data}/backups/${lacking}`, '--data', `${data}/restored`]),
      /Damaged full texts in the backup: 1,/,
    );
    if (!(await setReserve(daemon, (free) => 1.3 * free))) return context.skip('the disk is too large');
    assert.notEqual(nightly(daemon).status, 0);
    assert.deepEqual(backups(), [good, lacking]);
  },
);

/** Whether a good backup and a later failure are recorded, and the number of damaged files. */
async function health(daemon: Daemon) {
  const text = await (await fetch(`${daemon.admin}/metrics`)).text();
  const value = (name: string) => Number(new RegExp(`^evidenced_${name} (.*)`, 'm').exec(text)![1]);
  return [
    value('backup_last_success_timestamp_seconds') > 0,
    value('backup_last_failure_timestamp_seconds') > 0,
    value('store_damaged_files'),
  ];
}

test(
  'a flipped bit in a table fails verify and the backup, and no older backup is deleted',
  embedded,
  async (context) => {
    const { daemon, review, data } = await start(context, { EVIDENCED_TEST_KEEP_TABLES: '1' }),
      backups = () => readdirSync(`${data}/backups`);
    await review.addStudies(Array.from({ length: 50 }, (_, n) => ({ title: `Trial ${n}` })));
    assert.equal(nightly(daemon).status, 0);
    for (let day = 10; day < 30; day++)
      cpSync(`${data}/backups/${backups()[0]}`, `${data}/backups/2020-01-${day}T030000.000Z`, { recursive: true });
    await verified(review);
    const before = backups(),
      table = largestTable(`${data}/store`);
    flipBit(`${data}/store/${table}`, 10);
    assert.match(
      ctl(['verify', '--project', review.project, '--control', daemon.control], 6),
      new RegExp(` in ${table}`),
    );
    const failed = nightly(daemon);
    assert.match(failed.stderr, new RegExp(`No backup was made.* in ${table}`));
    assert.equal(failed.status, 6);
    assert.deepEqual([backups(), await health(daemon)], [before, [true, true, 1]]);

    await stop(daemon);
    restore(daemon, `backups/${before[0]}`);
    await daemon.restart();
    assert.equal(nightly(daemon).status, 0);
    assert.deepEqual(await health(daemon), [true, false, 0]);
  },
);

test(
  'a changed or unreadable full text is named, the rest is saved, and the damage is open until it is repaired',
  embedded,
  async (context) => {
    const { daemon, review, study, data } = await start(context),
      [changed, unreadable, deleted] = [pdf(), pdf(), pdf()];
    for (const bytes of [changed, unreadable]) await body(upload(review, review.admin, study, bytes));
    const { id } = await body(upload(review, review.admin, study, deleted)),
      path = pathOf(review, unreadable);
    renameSync(path, `${data}/aside`);
    symlinkSync(path, path); // unlike a mode, a loop stops root too
    const cause = new RegExp(`${nameOf(review, unreadable)} cannot be read: Too many levels`);
    assert.match(backUp(daemon, `${data}/first`), cause);
    assert.match((await review.admin.get(`${review.path}/verification`)).text, cause);
    flipBit(pathOf(review, changed), 20);
    rmSync(pathOf(review, deleted));
    backUp(daemon, `${data}/second`);
    const listed = ctl(['store', 'check', `${data}/second`], 6);
    for (const bytes of [changed, unreadable, deleted]) assert.ok(listed.includes(nameOf(review, bytes)), listed);
    await stop(daemon);
    await daemon.restart();
    assert.deepEqual(await health(daemon), [false, true, 3]);

    await body(upload(review, review.admin, study, changed));
    await body(review.admin.ask('DELETE', `${review.path}/files/${id}`));
    await until('the deletion', async () => (await health(daemon))[2] === 1);
    renameSync(`${data}/aside`, path);
    await verified(review);
    assert.deepEqual(await health(daemon), [false, true, 0]);
    backUp(daemon, `${data}/third`);
    assert.deepEqual(await health(daemon), [true, false, 0]);
  },
);

test(
  'a check writes nothing, reads Windows line ends, and does not guess at a newer inventory',
  embedded,
  async (context) => {
    const { daemon, data } = await start(context),
      copy = `${data}/backup`;
    backUp(daemon, copy);
    const times = () => ['.', ...readdirSync(copy)].map((name) => statSync(`${copy}/${name}`).mtimeMs),
      before = times();
    assert.equal(ctl(['store', 'check', copy]), 'The backup is whole.\n');
    assert.deepEqual(times(), before);
    writeFileSync(`${copy}/INVENTORY`, readFileSync(`${copy}/INVENTORY`, 'utf8').replace(/\n/g, ' \r\n'));
    assert.equal(ctl(['store', 'check', copy]), 'The backup is whole.\n');
    writeFileSync(`${copy}/INVENTORY`, readFileSync(`${copy}/INVENTORY`, 'utf8').replace(/^version 2/, 'version 3'));
    assert.match(ctl(['store', 'check', copy], 1), /newer version/);
    assert.match(ctl(['store', 'check', `${data}/nowhere`], 1), /No such file/);
    assert.match(ctl(['store', 'check', data], 6), /holds several backups, name one/);
  },
);

test('on MongoDB the nightly backup says that it does nothing', { skip: !onMongoDB }, async (context) => {
  const { status, stdout } = nightly((await start(context)).daemon);
  assert.deepEqual([status, stdout.includes('mongodump')], [0, true]);
});
