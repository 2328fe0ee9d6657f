// evidencectl and files that are not UTF-8. damaged_files.test.ts asks every route.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { ctl, dataOf } from './support/integrity.js';
import { retractionFile } from './support/retractions.js';
import { Review } from './support/review.js';
import { body } from './support/screening.js';

const NAME = 'Dvo\xf8\xe1k';
const CENTRAL = ['--encoding', 'Windows-1250'];

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

function fileWith(name: string, text: string): string {
  const path = `${dataOf(daemon)}/${name}`;
  writeFileSync(path, Buffer.from(text, 'latin1'), { mode: 0o600 });
  return path;
}

const asAdmin = ({ admin }: Review) => ['--server', daemon.api, '--token-file', fileWith('token', admin.token)];

function assertAsks(words: string[], status: number): void {
  const told = ctl(words, status);
  assert.match(told, /Windows-1252 \(Western European\)\n.*Dvoøák.*\n.*Windows-1250 \(Central European\)\n.*Dvořák/);
}

test('an import stores nothing until it has the encoding', async () => {
  const review = await Review.create(daemon);
  const words = ['import', fileWith('a.csv', `title\n${NAME}\n`), '--project', review.project, ...asAdmin(review)];
  assertAsks(words, 3);
  assert.deepEqual((await body(review.admin.get(`${review.path}/operations`))).items, []);
  ctl([...words, ...CENTRAL]);
  assert.equal((await body(review.admin.get(`${review.path}/studies`))).items[0].title, 'Dvořák');
});

test('a sheet of results takes the encoding', async () => {
  const file = fileWith('b.csv', `Study,logOR,SE\n${NAME} 2019,0.2,0.1\nLund 2020,0.4,0.3\n`);
  const review = await Review.create(daemon);
  const words = ['project', 'import', file, '--dry-run', '--json', ...asAdmin(review)];
  assertAsks(
    words.filter((word) => word !== '--json'),
    3,
  );
  assert.match(ctl([...words, '--answer', 'direction=lower', ...CENTRAL]), /Dvořák/);
});

test('a search strategy takes the encoding', async () => {
  const review = await Review.create(daemon);
  const strategy = ['--strategy', fileWith('c.txt', `${NAME}.au.`)];
  const words = ['protocol', 'add-search', 'Embase', ...strategy, '--project', review.project, ...asAdmin(review)];
  assertAsks(words, 1);
  ctl([...words, ...CENTRAL]);
  assert.equal((await body(review.admin.get(`${review.path}/protocol`))).searches[0].details.strategy, 'Dvořák.au.');
});

test('the list of retractions takes the encoding', () => {
  const [header, row] = retractionFile([{ doi: '10.1000/a' }]).split(/\r?\n/);
  const words = [
    'retractions',
    'load',
    fileWith('d.csv', `${header},Remark\n${row},${NAME}\n`),
    '--control',
    daemon.control,
  ];
  assertAsks(words, 3);
  ctl([...words, '--force', ...CENTRAL]);
});
