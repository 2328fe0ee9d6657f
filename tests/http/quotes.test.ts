// Quotes on answers and exclusions, and what the rest of a review does to them.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { archive } from './support/archive.js';
import type { Caller, Reply } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { pdf, upload } from './support/full_texts.js';
import { approve, reconcile, start, taskPath } from './support/gold.js';
import { ctl, dataOf } from './support/integrity.js';
import { merge, split } from './support/merging.js';
import { republish } from './support/publishing.js';
import { cells, exported } from './support/results.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { Tab } from './support/tab.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const quote = (page: number, text: string, sha256 = 'a'.repeat(64)) => ({
  sha256,
  page,
  text,
  rectangles: [{ x: 0, y: 2000, width: 3000, height: 150 }],
});
const design = (...ids: string[]) => [
  { id: 'design', label: 'Design', kind: 'choice' as const, options: ids.map((id) => ({ id, label: id })) },
];
const answer = (value: string, quotes: object[], baseRevision: string | null = null) => ({
  question: 'design',
  value,
  quotes,
  baseRevision,
});
const errorsOf = async (reply: Promise<Reply>) =>
  (await reply).json.errors.map(({ pointer, code }: Record<string, string>) => `${pointer} ${code}`);
const quoted = async (review: Review, query = '') =>
  cells(await exported(review, 'quotes.csv', query), 'answer/value', 'quote/page', 'quote/text').sort();

async function prepared() {
  const review = await Review.create(daemon);
  await review.addForm({ target: 2 }, design('rct', 'quasi'));
  await review.addStudies([{ title: 'First' }, { title: 'Second' }]);
  const complete = (person: Caller, given: object, baseVersion: string | null = null, draft: object | null = null) =>
    person.post(`${review.session()}/complete`, { ...review.body({}), baseVersion, draft, answers: [given] });
  return { review, complete, ada: await review.member('reviewer'), ben: await review.member('reviewer') };
}

test('a file’s quotes are counted once each, and only in the work that the caller may see', async () => {
  const { review, complete, ada, ben } = await prepared(),
    [study] = review.studies as [string];
  const { id, sha256 } = await body(upload(review, ada, study, pdf()));
  const counted = (person: Caller) => body(person.get(`${review.path}/files/${id}/quotes`));
  const [first, second] = [quote(3, 'By turns', sha256), quote(4, 'By birth date', sha256)];
  await body(complete(ben, answer('quasi', [first, second, quote(5, 'In another file')])));
  assert.deepEqual(await counted(ada), { count: 0, blinded: true });
  await body(complete(ada, answer('quasi', [first])));
  await approve(review);
  assert.deepEqual(await counted(ada), { count: 1, blinded: true });
  assert.deepEqual(await counted(review.admin), { count: 2, blinded: false });
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await body(screening.decide(ada, study, 'exclude', { quotes: [quote(1, 'In mice', sha256)] }));
  assert.deepEqual([(await counted(ada)).count, (await counted(ben)).count], [2, 2]);
});

test('a quote is drafted and versioned with its answer, and bulk approval takes both reviewers’ quotes', async () => {
  const { review, complete, ada, ben } = await prepared(),
    [study, other] = review.studies as [string, string];
  const file = await body(upload(review, ada, study, pdf()));
  const [first, second] = [quote(3, '=Allocated, "by turns" β', file.sha256), quote(4, 'By birth date', file.sha256)];
  const tab = new Tab(review, ada),
    content = { answers: [answer('quasi', [first])] };
  tab.learn(await body(ada.ask('PUT', tab.at, { body: { ...tab.body({}), content }, headers: tab.condition })));
  assert.deepEqual((await body(ada.get(tab.at))).content.answers[0].quotes, [first]);
  await body(complete(ada, answer('quasi', [first]), null, tab.named));
  await body(complete(ben, answer('quasi', [])));
  const plain = await body(ben.get(review.session())),
    [{ revision }] = plain.answers;
  assert.deepEqual(plain.answers, [{ question: 'design', value: 'quasi', revision }]);
  const earlier = `?asOf=${JSON.parse(await exported(review, 'manifest.json')).cut.asOf}&spreadsheet=raw`;

  await body(ada.ask('DELETE', `${review.path}/files/${file.id}`));
  const stale = (await complete(ben, answer('quasi', [second]), plain.versionId)).json;
  assert.deepEqual([stale.answers[0].declared.quotes, stale.answers[0].current.revision], [[second], revision]);
  await body(complete(ben, answer('quasi', [first, second], revision), plain.versionId));
  const [now] = (await body(ben.get(review.session()))).answers;
  assert.deepEqual([now.revision === revision, now.quotes], [false, [first, second]]);
  assert.deepEqual((await body(ben.get(`${review.session()}/versions/${plain.versionId}`))).answers, plain.answers);
  assert.deepEqual(await quoted(review, earlier), [`quasi|3|${first.text}`]);

  await merge(review, study, other);
  assert.deepEqual(cells(await exported(review, 'quotes.csv'), 'study/id'), [other, other, other]);
  await split(review, study);
  assert.deepEqual(cells(await exported(review, 'quotes.csv'), 'study/id'), [study, study, study]);

  assert.equal((await approve(review)).approved, 1);
  assert.deepEqual((await body(review.admin.get(`${taskPath(review)}/gold`))).answers[0].quotes, [first, second]);
  assert.deepEqual(JSON.parse(await exported(review, 'answers.ndjson', '?gold=true')).answers[0].quotes, [
    first,
    second,
  ]);
  const gold = [`quasi|3|${first.text}`, 'quasi|4|By birth date'],
    zip = await archive(review, '--spreadsheet-raw');
  assert.deepEqual(zip.cells('gold-quotes.csv', 'answer/value', 'quote/page', 'quote/text'), gold);
  assert.deepEqual(zip.cells('quotes.csv', 'quote/sha256'), [file.sha256, file.sha256, file.sha256]);
  writeFileSync(`${dataOf(daemon)}/token`, review.admin.token, { mode: 0o600 });
  assert.equal(
    ctl([
      'export',
      'quotes',
      '--gold',
      '--form',
      review.form,
      '--project',
      review.project,
      '--server',
      daemon.api,
      '--token-file',
      `${dataOf(daemon)}/token`,
    ]),
    await exported(review, 'quotes.csv', '?gold=true'),
  );

  await republish(review, design('rct', 'cohort'), {
    optionMappings: [{ questionId: 'design', from: 'quasi', to: 'cohort' }],
  });
  const { current } = (await body(ben.get(review.session()))).answers[0];
  assert.deepEqual([current.value, current.quotes], ['cohort', [first, second]]);
  const [mapped] = (await reconcile(review.admin, taskPath(review), { answers: [] })).answers;
  assert.deepEqual([mapped!.value, mapped!.quotes], ['cohort', [first, second]]);
  await verified(review);
});

test('bad quotes are refused, and the reconciler sees both reviewers’ quotes and takes one side’s', async () => {
  const { review, complete, ada, ben } = await prepared();
  const offPage = { ...quote(1, 'x'), rectangles: [{ x: 9000, y: 0, width: 1001, height: 1 }] };
  assert.deepEqual(await errorsOf(complete(ada, answer('rct', [quote(1, 'x', 'nonsense'), quote(1, ' '), offPage]))), [
    '/answers/0/quotes/0/sha256 malformedDigest',
    '/answers/0/quotes/1/text empty',
    '/answers/0/quotes/2/rectangles outsidePage',
  ]);
  for (const quotes of [[quote(0, 'x')], [quote(1, 'x'.repeat(4001))], Array(11).fill(quote(1, 'x'))])
    assert.match((await complete(ada, answer('rct', quotes))).text, /"Malformed".*\/answers\/0\/quotes/);
  await body(complete(ada, answer('rct', [quote(2, 'Randomised')])));
  await body(complete(ben, answer('quasi', [quote(5, 'Alternately')])));
  const { values } = (await start(review.admin, taskPath(review))).view.rows[0]!;
  assert.deepEqual(values.map(({ value, quotes }) => `${value} ${quotes![0]!.text}`).sort(), [
    'quasi Alternately',
    'rct Randomised',
  ]);
  await reconcile(review.admin, taskPath(review), { answers: [answer('quasi', [quote(5, 'Alternately')])] });
  assert.deepEqual(await quoted(review, '?gold=true'), ['quasi|5|Alternately']);
  await verified(review);
});

test('an exclusion’s quotes are blinded like its vote', async () => {
  const { review, ada } = await prepared(),
    study = review.studies[0]!,
    ben = await review.member('reviewer', 'reconciler');
  const screening = await Screening.add(review, {
    agreement: { mode: 'dual' },
    exclusionReasons: [{ id: 'age', label: 'Wrong age' }],
  });
  const exclusion = { reason: 'age', quotes: [quote(2, 'All were children')] };
  const table = async (person: Caller) =>
    cells(
      (await person.get(`${review.path}/exports/exclusion-quotes.csv?omitHidden=true`)).text,
      'kind',
      'reasonLabel',
      'quote/page',
      'quote/text',
    );
  assert.deepEqual(await errorsOf(screening.decide(ada, study, 'include', { quotes: exclusion.quotes })), [
    '/quotes quotesNotAllowed',
  ]);
  assert.deepEqual(await errorsOf(screening.decide(ada, study, 'exclude', { quotes: [quote(1, '')] })), [
    '/quotes/0/text empty',
  ]);
  await body(screening.decide(ada, study, 'exclude', exclusion));
  assert.deepEqual((await screening.read(ada, study)).own!.quotes, exclusion.quotes);
  assert.doesNotMatch(JSON.stringify(await screening.read(ben, study)), /children/);
  assert.deepEqual(await table(ben), []);
  await body(screening.decide(ben, study, 'include'));
  const [conflict] = await screening.conflicts();
  assert.deepEqual(
    conflict!.votes!.flatMap(({ quotes }) => quotes ?? []),
    exclusion.quotes,
  );
  await body(
    screening.adjudicate(review.admin, conflict!, 'exclude', { reason: 'age', quotes: [quote(3, 'Aged 5 to 9')] }),
  );
  assert.deepEqual(await table(review.admin), [
    'vote|Wrong age|2|All were children',
    'adjudication|Wrong age|3|Aged 5 to 9',
  ]);
  await verified(review);
});
