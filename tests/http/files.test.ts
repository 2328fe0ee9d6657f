// Files through evidencectl and back: references in every export format, workbooks, form files and config files.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';

let daemon: Daemon;
const folder = mkdtempSync(join(tmpdir(), 'files-'));
before(async () => {
  daemon = await Daemon.start();
});
after(async () => {
  await daemon.done();
  rmSync(folder, { recursive: true });
});

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text, { mode: 0o600 });
  return join(folder, name);
}

function run(program: string, ...words: string[]): string {
  return execFileSync(join(process.env['EVIDENCED_BIN']!, program), words, {
    encoding: 'utf8',
    stdio: 'pipe',
    env: {},
  });
}

function ctl(review: Review, ...words: string[]): string {
  return run(
    'evidencectl',
    ...words,
    '--server',
    daemon.api,
    '--token-file',
    write('token', review.admin.token),
    '--project',
    review.path.split('/').pop()!,
  );
}

/** Studies made of everything that means something to one of the formats. */
function randomStudies(seed: number, count: number): Record<string, string | number>[] {
  const parts = [
    'a',
    'NA',
    '007',
    '1.0',
    '12-',
    '=',
    '-',
    '@',
    "'",
    '"',
    '="1"',
    ',',
    ';',
    '; ',
    '\t',
    '\n',
    '\r\n',
    '\nER  - \n',
    '%0A',
    'β',
    '🔬',
    '<r>',
    '</r>',
    '&',
    '_x0041_',
    'http://a  b',
    '&amp;',
    ' and ',
    '|',
    'TY  - JOUR',
  ];
  const below = (bound: number) => (seed = (seed * 48271) % 2147483647) % bound;
  const text = () =>
    Array.from({ length: 1 + below(5) }, () => parts[below(parts.length)])
      .join('')
      .trim() || '<r>&</r>';
  const fields = [
    'title',
    'abstract',
    'authors',
    'journal',
    'url',
    'pdfRelativePath',
    'volume',
    'issue',
    'pages',
    'keywords',
    'publisher',
    'editors',
    'articleNumber',
    'retraction',
    'supplementPaths',
  ];
  return Array.from({ length: count }, (_, i) => ({
    ...Object.fromEntries(fields.filter(() => below(5) > 0).map((field) => [field, text()])),
    customId: `00${i}`,
    doi: `10.1000/(a);${i}`,
    pmid: `${i + 1}`,
    openAlexId: `W${i}`,
    year: 1900 + below(130),
    referenceType: i % 2 ? 'JOUR' : 'CHAP',
  }));
}

test('exported references import again field for field', async () => {
  const studies = randomStudies(20240607, 150),
    source = await Review.create(daemon);
  const added = await source.admin.post(`${source.path}/studies/batch`, { studies });
  assert.equal(added.status, 200, added.text);
  for (const format of ['csv', 'ris', 'xlsx']) {
    const file = join(folder, `references.${format}`),
      copy = await Review.create(daemon);
    assert.equal((await copy.admin.get(`${copy.path}/exports/references.${format}`)).status, 200);
    ctl(source, 'export', 'references', '--bom', '-o', file);
    const imported = await copy.admin.ask('POST', `${copy.path}/imports`, {
      text: readFileSync(file),
      headers: { 'Content-Type': 'application/octet-stream', Prefer: 'wait=30' },
    });
    assert.equal(imported.status, 200, imported.text);
    const rows = parseRecords(ctl(copy, 'export', 'references', '--spreadsheet-raw'));
    assert.equal(rows.length, studies.length);
    for (const { studyId, ...row } of rows) {
      const filled = Object.fromEntries(Object.entries(row).filter(([, value]) => value !== ''));
      if (format === 'ris') filled['referenceType'] ??= 'JOUR'; // there it also stands for a study without a type
      assert.deepEqual(
        { ...filled, year: Number(row['year']), format },
        { ...studies[Number(row['customId'])], format },
      );
      assert.equal(studyId!.length, 36);
    }
  }
});

test('a workbook holds text as text and numbers as numbers', async () => {
  const review = await Review.ready(daemon, 1),
    reviewer = await review.member('reviewer'),
    file = join(folder, 'answers.xlsx');
  await reviewer.post(
    `${review.session(review.studies[0]!)}/complete`,
    review.body({ randomised: false, dose: '1.50', remarks: '=1+1' }),
  );
  ctl(review, 'export', 'answers', '--form', review.form, '-o', file);
  const xml = execFileSync('unzip', ['-p', file, 'xl/worksheets/sheet1.xml'], { encoding: 'utf8' });
  assert.match(xml, /<t>=1\+1<\/t>/);
  assert.match(xml, /<v>1\.5<\/v>/);

  const csv = ctl(review, 'export', 'answers', '--form', review.form, '--bom', '--spreadsheet-raw');
  assert.ok(csv.startsWith('\ufeffstudy/id'));
  assert.ok(
    ctl(review, 'export', 'manifest', '--form', review.form, '--bom', '--spreadsheet-raw').includes(
      createHash('sha256').update(csv).digest('hex'),
    ),
  );

  await reviewer.refused('Refused', 'GET', `${review.path}/exports/references.ris`);
});

test('the references workbook keeps typed text, and continues a long abstract in another cell', async () => {
  const source = await Review.create(daemon),
    copy = await Review.create(daemon),
    file = join(folder, 'long.xlsx');
  const abstract = `${'🔬 _x0041_ '.repeat(1000)}${'x'.repeat(40000)}`;
  await source.admin.post(`${source.path}/studies/batch`, { studies: [{ title: 'Long', abstract }] });
  ctl(source, 'export', 'references', '-o', file);
  const xml = execFileSync('unzip', ['-p', file, 'xl/worksheets/sheet1.xml'], { encoding: 'utf8' }),
    text = /<c r="B2" s="(\d+)"/.exec(xml)![1]!;
  assert.match(xml, new RegExp(`<col min="7" max="7"[^>]* style="${text}"[^]*<c r="G2" s="${text}"/>`));
  assert.match(ctl(source, 'bulk-update', file), /unchanged:? +1\n/);
  ctl(copy, 'import', file);
  assert.equal(parseRecords(ctl(copy, 'export', 'references'))[0]!['abstract'], abstract);
});

test('a bulk update undoes formula escapes, and refuses what a spreadsheet damaged', async () => {
  const review = await Review.create(daemon),
    exported = () => parseRecords(ctl(review, 'export', 'references', '--spreadsheet-raw'))[0]!;
  await review.admin.post(`${review.path}/studies/batch`, {
    studies: [{ title: '-Omics in asthma', journal: '#N/A' }],
  });
  const { studyId } = exported(),
    update = (column: string, cell: string) =>
      ctl(review, 'bulk-update', write('update.csv', `${column},studyId\n${cell},${studyId!}\n`));
  assert.match(update('title,journal', "'-Omics in asthma,#N/A"), /unchanged:? +1\n/);
  update('title,year,pmid', "'-Omics in gout,2020.0,12.0");
  const refused = [
    ['title', '#NAME?', /error value/],
    ['customId', '#N/A', /error value/],
    ['doi', '#REF!', /error value/],
    ['issue', '4-Mar', /into a date/],
    ['abstract', 'Start [continued after the last column]', /is missing/],
  ] as const;
  for (const [column, cell, message] of refused) assert.throws(() => update(column, cell), { stdout: message });
  const { title, year, pmid, issue } = exported();
  assert.deepEqual([title, year, pmid, issue], ['-Omics in gout', '2020', '12', '']);
});

test('a form file may have a byte order mark and numeric bounds, or come from form show', async () => {
  const review = await Review.create(daemon);
  const show = (text: string) =>
    ctl(review, 'form', 'show', ctl(review, 'form', 'create', write('form.json', text)).trim(), '--json');
  const question = { id: 'dose', label: 'Dose', kind: 'decimal', min: 0, max: 0.1 };
  const shown = show(`\ufeff${JSON.stringify({ name: 'F', capacity: { target: 2 }, questions: [question] })}`);
  assert.match(shown, /"min": ?"0",\s*"max": ?"0.1"/);
  assert.deepEqual({ ...JSON.parse(show(shown)), id: '' }, { ...JSON.parse(shown), id: '' });
});

test('quotes around a config value are not part of it', () => {
  const print = (text: string) => run('evidenced', '--config', write('config', text), '--check-config');
  for (const value of ['"my data"', "'my data'", '\u00a0"my data"'])
    assert.match(print(`\ufeffdata = ${value}\r\n`), /^data = my data$/m);
  for (const value of ['"my data', '"my" data', '“my data”'])
    assert.throws(() => print(`data = ${value}`), /config:1: .*quotes/);
});

test('exported labels import again', async () => {
  const source = await Review.create(daemon);
  ctl(
    source,
    'import',
    write('labelled.csv', 'title,=a,b\nWalking,"x; y=%3B\nz",2\n'),
    '--label',
    '=a',
    '--label',
    'b',
  );
  for (const format of ['csv', 'ris', 'xlsx']) {
    const file = join(folder, `labels.${format}`),
      copy = await Review.create(daemon);
    ctl(source, 'export', 'references', '-o', file);
    ctl(copy, 'import', file);
    assert.equal(parseRecords(ctl(copy, 'export', 'references'))[0]!['labels'], '%3Da=x%3B y=%253B%0Az; b=2', format);
  }
});
