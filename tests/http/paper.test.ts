// paper.zip has the single exports of one cut, and a README that explains them.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { approve } from './support/gold.js';
import { ctl, dataOf } from './support/integrity.js';
import { manuscriptOf } from './support/manuscript.js';
import { posted } from './support/publishing.js';
import { complete, questions, type Tree } from './support/results.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const trial: Tree = {
  blinding: 'a',
  overall: 'b',
  arm: {
    instances: [
      { arm: 'Aspirin', control: false, n: 16, deaths: 1 },
      { arm: 'Placebo', control: true, n: 25, deaths: 2 },
    ],
  },
};

function exportTo(file: string, review: Review, ...words: string[]): string {
  const token = `${dataOf(daemon)}.token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  return ctl([
    'export',
    ...words,
    '-o',
    file,
    '--project',
    review.project,
    '--server',
    daemon.api,
    '--token-file',
    token,
  ]);
}

function paper(review: Review, ...options: string[]): { readme: string; files: Map<string, Buffer> } {
  const zip = `${dataOf(daemon)}.zip`,
    content = (name: string) => execFileSync('unzip', ['-p', zip, name]);
  exportTo(zip, review, 'paper', ...options);
  const names = execFileSync('unzip', ['-Z1', zip], { encoding: 'utf8' }).trim().split('\n');
  return {
    readme: content('README.txt').toString(),
    files: new Map(names.filter((name) => name !== 'README.txt').map((name) => [name, content(name)])),
  };
}

async function single(review: Review, path: string, asOf?: string): Promise<Buffer> {
  const name = path.split('/').at(-1)!,
    query = new URLSearchParams(asOf ? { asOf } : {});
  const part = path.startsWith('submission/') && (/^(supplement|figure-S)/.test(name) ? 'supplement' : 'paper');
  if (part) query.set('part', part);
  if (path.includes('/figures/')) {
    const { sections } = await manuscriptOf(review, `?${query}`);
    const pages = sections.flatMap(({ blocks }) => blocks.flatMap(({ figure }) => figure?.pages ?? []));
    return Buffer.from(pages.find(({ file }) => file === name)!.svg);
  }
  const folder = path.startsWith('1 ') ? `forms/${review.form}/exports/` : name.startsWith('prisma') ? '' : 'exports/';
  if (/^(included.csv|excluded.csv|characteristics.csv|methods.txt)$/.test(name)) query.set('bom', 'true');
  const file = part ? name.replace(part, 'manuscript') : name.replace('cluded', 'cluded-studies');
  const url = `${daemon.api}${review.path}/${folder}${file}?${query}`;
  const response = await fetch(url, { headers: { authorization: `Bearer ${review.admin.token}` } });
  assert.equal(response.status, 200, url);
  return Buffer.from(await response.arrayBuffer());
}

test('each file is its single export, now and at an earlier time, and the README explains it', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  await review.addForm({ target: 1 }, questions);
  await review.addStudies(
    ['Zorn', 'Hart', 'Moss'].map((name) => ({ title: `By ${name}`, authors: `${name} A`, year: 2001 })),
  );
  await posted(review.admin, `${review.path}/duplicates/find`, {});
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  for (const study of review.studies) await body(screening.decide(ada, study, 'include'));
  await complete(review, ada, review.studies[0]!, trial);
  await approve(review);
  const earlier = await body(review.admin.get(`${review.path}/checks`)),
    before = paper(review);
  assert.equal(before.files.size, 40);
  assert.match(before.readme, /: 1 open finding\.\n\nOPEN: .* \(.+\)\n.*\n {2}Hart 2001, Moss 2001\n/);
  for (const [path, bytes] of before.files) {
    assert.deepEqual(bytes, await single(review, path), path);
    assert.ok(before.readme.includes(`\n${path}\n  `), path);
  }

  await posted(review.admin, `${review.path}/checks/accept`, { findingId: earlier.findings[0].id, reason: 'Ongoing' });
  assert.match(paper(review).readme, /: 0 open findings\.\n\nAccepted: .*\n {2}Reason: Ongoing\n/s);
  await complete(review, ada, review.studies[1]!, trial);
  await approve(review);
  const effects = [...before.files.keys()].find((path) => path.endsWith('/for-R/effects.csv'))!,
    then = paper(review, '--as-of', earlier.asOf);
  assert.match(paper(review).files.get(effects)!.toString(), /Hart 2001/);
  assert.deepEqual(then.files.get(effects), before.files.get(effects));
  assert.match(then.readme, /do not cover an earlier day/);
  for (const [path, bytes] of then.files) assert.deepEqual(bytes, await single(review, path, earlier.asOf), path);
  await body(review.admin.get(`${review.path}/exports/paper.zip`));
  await ada.refused('Refused', 'GET', `${review.path}/exports/paper.zip`);
});

test('a form’s name cannot leave its folder, and a workbook that Excel cannot hold is named', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  assert.equal(paper(review).files.size, 19);
  await review.addForm({ target: 1 }, [{ id: 'note', label: 'Note', kind: 'text' }]);
  const form = `${review.path}/forms/${review.form}`;
  await posted(review.admin, `${form}/name`, { name: '../a\\b: c?.' });
  await review.addStudies([{ title: 'One' }]);
  await complete(review, ada, review.studies[0]!, { note: '_x0041_'.repeat(2800) });
  await approve(review);
  const { files, readme } = paper(review);
  assert.deepEqual(
    [...files.keys()].filter((name) => name.startsWith('1 ')),
    [
      'for-R/characteristics.csv',
      'for-R/results.csv',
      'results-codebook.xlsx',
      'for-R/results-codebook.csv',
      'left-out.xlsx',
      'for-R/left-out.csv',
    ].map((name) => `1 .. a b c/${name}`),
  );
  assert.match(readme, /c\/results\.xlsx is left out\. Row 2, column 10 exceeds a limit of XLSX/);
});

test('evidencectl names the first twenty things that an effect table leaves out', async () => {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  const effects = () => exportTo(`${dataOf(daemon)}.csv`, review, 'effects', '--form', review.form);
  await review.addForm({ target: 1 }, questions);
  await review.addStudies([{ title: 'Without judgements' }]);
  await complete(review, ada, review.studies[0]!, { arm: trial['arm']! });
  await approve(review);
  assert.equal(effects(), '');
  await review.addStudies(
    Array.from({ length: 23 }, (_, at) => ({ title: `Trial ${at}`, authors: 'Lee A', year: 2000 + at })),
  );
  assert.match(effects(), /^evidencectl: The effect table leaves out:\n( +Lee 20\d\d: .+\n){20} +and 3 more\./);
});
