// The study index against a plain scan of a model, through changes, crashes and damage. SEED chooses another run.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { until } from './locks/cluster.js';
import type { Caller, Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { dataOf } from './support/integrity.js';
import { merge, read, split } from './support/merging.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { onMongoDB, stop } from './support/upgrade.js';

let seed = Number(process.env['SEED'] ?? 1);
const below = (bound: number) => (seed = (seed * 48271) % 2147483647) % bound;
const pick = <T>(items: readonly T[]) => items[below(items.length)]!;

const vocabulary = ['aspirin', 'rats', 'random', 'randomised', 'stroke', 'trial', 'zinc'];
const sentence = (length: number) => Array.from({ length }, () => pick(vocabulary)).join(' ');
const terms = () => `${sentence(1)}; ${sentence(2)}`;

/** The last keyword is the authors' own. */
function fields() {
  const headings = terms();
  return {
    title: sentence(3),
    abstract: sentence(5),
    year: 2000 + below(5),
    headings,
    keywords: `${headings}; ${sentence(1)}`,
    publicationTypes: terms(),
    language: pick(['English', 'German']),
  };
}

type Study = ReturnType<typeof fields> & {
  id: string;
  removed?: boolean;
  primary?: Study | undefined;
  tagged?: boolean;
  vote?: string;
};
type Rule = [text: string, holds: (study: Study) => boolean];

const has = (text: string) => (study: Study) =>
  ` ${study.title} | ${study.abstract} | ${study.keywords.replaceAll(';', ' |')} `.includes(` ${text}`);

function randomQuery(depth: number): Rule {
  const word = pick(vocabulary),
    phrase = sentence(2),
    year = 2000 + below(5);
  if (depth === 0)
    return pick<Rule>([
      [word, has(`${word} `)],
      [`"${phrase}"`, has(`${phrase} `)],
      [`${word.slice(0, 4)}*`, has(word.slice(0, 4))],
      [`title:${word}`, (study) => study.title.split(' ').includes(word)],
      [`year:${year}`, (study) => study.year === year],
      [`${word}[tiab]`, (study) => has(`${word} `)({ ...study, keywords: study.keywords.split('; ').at(-1)! })],
      [`${word}/`, (study) => study.headings.split('; ').includes(word)],
      [`heading:${word}`, (study) => study.headings.split(/;? /).includes(word)],
      [`${phrase}.pt.`, (study) => study.publicationTypes.split('; ').includes(phrase)],
      ['language:ger', (study) => study.language === 'German'],
      [`TS=(${word})`, has(`${word} `)],
      [`PUBYEAR > ${year}`, (study) => study.year > year],
    ]);
  const [left, a] = randomQuery(below(depth)),
    [right, b] = randomQuery(below(depth));
  return pick<Rule>([
    [`(${left} AND ${right})`, (study) => a(study) && b(study)],
    [`(${left} OR ${right})`, (study) => a(study) || b(study)],
    [`(${left} NOT ${right})`, (study) => a(study) && !b(study)],
  ]);
}

const fileOf = (daemon: Daemon, review: Review) => `${dataOf(daemon)}/index/${review.project}.sqlite`;

async function indexedRecords(daemon: Daemon): Promise<number> {
  return Number(
    /^evidenced_index_records_total (\d+)/m.exec(await (await fetch(`${daemon.admin}/metrics`)).text())![1],
  );
}

class Model {
  readonly studies: Study[] = [];

  constructor(
    readonly review: Review,
    readonly screening: Screening,
    readonly ada: Caller,
  ) {}

  async add(count: number): Promise<void> {
    const rows = Array.from({ length: count }, (_, n) => ({ ...fields(), customId: `s${this.studies.length + n}` }));
    const receipt = await this.review.addStudies(rows);
    this.studies.push(...rows.map((row, n) => ({ ...row, id: receipt.rows[n]!.studyId! })));
  }

  /** Changes one of a few studies, so that changes meet. */
  async change(): Promise<void> {
    const { review, ada } = this,
      few = this.studies.slice(0, 16),
      study = pick(few),
      other = pick(few);
    const path = `${review.path}/studies/${study.id}`,
      isPrimary = few.some(({ primary }) => primary === study);
    const kind = pick(['correct', 'tag', 'vote', 'merge', 'remove', 'add']);
    if (study.primary) {
      await split(review, study.id);
      study.primary = undefined;
    } else if (study.removed || (kind === 'remove' && !isPrimary)) {
      await body(review.admin.post(`${path}/${study.removed ? 'restore' : 'remove'}`, { reason: 'A test' }));
      study.removed = !study.removed;
    } else if (kind === 'merge' && other !== study && !other.removed && !other.primary && !isPrimary && !study.vote) {
      await merge(review, study.id, other.id);
      study.primary = other;
    } else if (kind === 'tag' && !isPrimary) {
      await body(ada.post(`${path}/tags${study.tagged ? '/remove' : ''}`, { name: 'mine' }));
      study.tagged = !study.tagged;
    } else if (kind === 'vote' && !study.vote && !isPrimary) {
      study.vote = pick(['include', 'exclude']);
      await body(this.screening.decide(ada, study.id, study.vote));
    } else if (kind === 'add') {
      await this.add(3);
    } else {
      const set = fields(),
        { metadataVersion } = await body(review.admin.get(path));
      await body(review.admin.post(`${path}/correction`, { metadataVersion, set }));
      Object.assign(study, set);
    }
  }

  #filters(): Rule[] {
    const vote = pick(['include', 'exclude', 'none']),
      tagged = this.studies.filter((study) => study.tagged).map((study) => study.primary ?? study);
    return [
      ['', (study) => !study.removed],
      ['&removed=true', (study) => study.removed === true],
      ['&tag=mine', (study) => !study.removed && tagged.includes(study)],
      [`&stage=${this.screening.stage}&vote=${vote}`, (study) => !study.removed && (study.vote ?? 'none') === vote],
    ];
  }

  /** Compares the total and the first two pages, under each filter. False: a page said `indexing`. */
  async agrees([query, matches]: Rule, filters = this.#filters()): Promise<boolean> {
    const sort = query.length % 2 ? 'title' : 'year',
      descending = query.length % 3 === 0,
      keyOf = (study: Study) => `${study[sort]}\0${study.id}`;
    for (const [filter, passes] of filters) {
      const expected = this.studies
        .filter((study) => !study.primary && passes(study) && matches(study))
        .sort((a, b) => (keyOf(a) < keyOf(b) !== descending ? -1 : 1))
        .map(({ id }) => id);
      const url = `${this.review.path}/studies?query=${encodeURIComponent(query)}${filter}&sort=${sort}&descending=${descending}&limit=3`;
      const pages: Schemas['StudyPage'][] = [await body(this.ada.get(url))];
      if (pages[0]!.next) pages.push(await body(this.ada.get(`${url}&cursor=${pages[0]!.next}`)));
      if (pages[0]!.indexing) assert.equal(pages[0]!.total, undefined);
      if (pages.some((page) => page.indexing)) return false;
      assert.deepEqual(
        [pages[0]!.total, pages.flatMap((page) => page.items.map(({ id }) => id))],
        [expected.length, expected.slice(0, 6)],
        url,
      );
    }
    return true;
  }

  /** Draws no random numbers while it waits, so that a seed replays. */
  async settle(): Promise<void> {
    const filters = this.#filters();
    for (const rule of [
      ['', () => true],
      ['NOT year:1999', () => true],
      ['stroke', has('stroke ')],
    ] satisfies Rule[])
      await until('the index', () => this.agrees(rule, filters));
  }
}

async function damage(daemon: Daemon, file: string, change: (bytes: Buffer) => Buffer): Promise<void> {
  await stop(daemon);
  writeFileSync(file, change(readFileSync(file)));
  await daemon.restart();
}

test('random queries and filters give what a plain scan gives', async (context) => {
  const daemon = await Daemon.start({ 'max-clock-skew-ms': '0' }),
    daemons = [daemon];
  context.after(async () => {
    for (const each of daemons.reverse()) await each.done();
  });
  const review = await Review.create(daemon),
    file = fileOf(daemon, review);
  const model = new Model(
    review,
    await Screening.add(review, { agreement: { mode: 'dual' } }),
    await review.member('reviewer'),
  );
  for (const count of [600, 500]) await model.add(count); // more than a query reads directly, or sorts
  if (onMongoDB) {
    const late = await daemon.beside();
    daemons.push(late);
    await stop(late);
    await late.restart({ EVIDENCED_CLOCK_OFFSET_MS: '-8000' });
  }
  const faults = [
    async () => {},
    async () => rmSync(file),
    () => damage(daemon, file, (bytes) => bytes.fill(0x55, 8192)),
    () => damage(daemon, file, (bytes) => Buffer.from(bytes.toString('latin1').replaceAll('troke', 'truck'), 'latin1')), // still well-formed
    () => damage(daemon, file, (bytes) => bytes.subarray(0, 5000)),
    async () => {
      await daemon.kill();
      await daemon.restart();
    },
  ];
  for (const fault of faults) {
    await fault();
    for (const each of daemons) {
      model.ada.moveTo(each);
      await model.settle();
    }
    for (let step = 0; step < 25; step++) {
      review.admin.moveTo(pick(daemons));
      await model.change();
      model.ada.moveTo(pick(daemons));
      const query = randomQuery(below(3));
      // Just after a rebuild, one more change can be one too many.
      if (!(await model.agrees(query))) await model.settle();
    }
  }
});

test('totals leave out blinded tags and undone matches, and a loaded dump replaces the index', async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const review = await Review.create(daemon),
    { admin, path } = review,
    file = fileOf(daemon, review);
  const total = async (query: string, caller = admin) =>
    (await body(caller.get(`${path}/studies?limit=1&query=${query}`))).total;
  await Screening.add(review, { agreement: { mode: 'dual' } });
  await review.addStudies(
    [0, 1, 2, 3, 4].map((n) => ({ title: `Zinc ${n}`, doi: `10.1/${n}`, customId: `"odd(${n}` })),
  );
  const ada = await review.member('reviewer'),
    ben = await review.member('reviewer');
  for (const [n, study] of review.studies.entries())
    await body((n < 3 ? ada : ben).post(`${path}/studies/${study}/tags`, { name: 'x', shared: true }));
  assert.deepEqual(
    [await total('zinc&tag=x'), await total('zinc&tag=x', ada), await total('zinc&tag=x', ben), await total('iron')],
    [5, 3, 2, 0],
  );

  const { id } = await body(
    admin.finish(`${path}/imports`, {
      text: 'title,doi\nZinc 0,10.1/0\nZinc 1,10.1/1\n',
      headers: { 'Content-Type': 'text/csv' },
    }),
  );
  await until('5 studies, 5 tags and 7 citations', async () => (await indexedRecords(daemon)) >= 17);
  assert.equal(await total(`&import=${id}`), 2);
  await body(admin.finish(`${path}/imports/${id}/undo`));
  assert.equal(await total(`&import=${id}`), 0);

  await merge(review, review.studies[4]!, review.studies[3]!);
  assert.equal((await read(review, 'studies?query=%22odd(4')).items[0].id, review.studies[3]);
  assert.match(
    String((await admin.refused('Malformed', 'GET', `${path}/studies?query=zinc%20(rats`))['detail']),
    /^At character 6/,
  );

  const dumped = dump(review);
  await review.addStudies([{ title: 'Zinc again' }]);
  deleteProject(review);
  await until('the deletion of the file', () => !existsSync(file));
  load(daemon, dumped, 0, '--keep-members');
  assert.equal(await total('zinc'), 4);
});
