// The server's list of retractions, and the marks that it gives.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test, type TestContext } from 'node:test';
import { until } from './locks/cluster.js';
import { asOperator, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { testData } from './support/data.js';
import { dump, load as loadDump } from './support/dump.js';
import { ctl, dataOf } from './support/integrity.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { merge, read } from './support/merging.js';
import { loadRetractions, retractionFile, type Listed } from './support/retractions.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { onMongoDB, verified } from './support/upgrade.js';
import { Published } from './support/versions.js';

const RETRACTED = 'Retraction Watch: retracted on 2023-07-12';

async function start(context: TestContext): Promise<Daemon> {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  return daemon;
}

const load = (daemon: Daemon, notices: Listed[], query = '') =>
  body(loadRetractions(daemon, retractionFile(notices), query));
const study = (review: Review, at: number) => read(review, `studies/${review.studies[at]}`);
const marked = (review: Review, at: number, mark: string | undefined, field = 'retraction') =>
  until(`${field} of study ${at}`, async () => ((await study(review, at))[field] ?? undefined) === mark);
const correct = async (review: Review, at: number, change: object) =>
  body(
    review.admin.post(`${review.path}/studies/${review.studies[at]}/correction`, {
      metadataVersion: (await study(review, at)).metadataVersion,
      set: {},
      ...change,
    }),
  );

test('a list marks stored and later studies, and a reinstatement takes the mark away', async (context) => {
  const daemon = await start(context),
    review = await Review.create(daemon);
  await review.addStudies([
    { title: 'By DOI', doi: '10.5555/A' },
    { title: 'By PMID', pmid: '77' },
    { title: 'In doubt', doi: '10.5555/c' },
    { title: 'Corrected', doi: '10.5555/d' },
    { title: 'Its own mark', doi: '10.5555/e', retraction: 'From PubMed' },
    { title: 'Journal version', pmid: '78' },
    { title: 'Its duplicate', doi: '10.5555/g' },
  ]);
  await merge(review, review.studies[6]!, review.studies[5]!);
  const notices: Listed[] = [
    { doi: '10.5555/a' },
    { pmid: '77' },
    { doi: '10.5555/c', nature: 'Expression of concern' },
    { doi: '10.5555/d', nature: 'Correction' },
    { doi: '10.5555/e' },
    { doi: '10.5555/g' },
    { doi: '10.5555/later' },
    {},
  ];
  const { list, ...counts } = await load(daemon, notices);
  assert.deepEqual(counts, { added: 7, changed: 0, unidentified: 1, unreadable: 0 });
  assert.deepEqual([list.notices, list.newestNotice], [8, '2023-07-12']);
  for (const at of [0, 1, 5]) await marked(review, at, RETRACTED);
  await marked(review, 2, 'Retraction Watch: expression of concern on 2023-07-12', 'concern');
  assert.ok(!(await study(review, 3)).retraction);
  assert.deepEqual(await load(daemon, notices), { list, added: 0, changed: 0, unidentified: 1, unreadable: 0 });

  // More than a batch of the job, with the retracted one last. A mark that a lead clears stays cleared.
  await correct(review, 1, { clear: ['retraction'] });
  await review.addStudies(Array.from({ length: 250 }, (_, at) => ({ title: `${at}`, doi: `10.5555/x${at}` })));
  await review.addStudies([{ title: 'Later', doi: '10.5555/later' }]);
  await marked(review, 257, RETRACTED);
  assert.ok(!(await study(review, 1)).retraction);

  const reinstated = ['10.5555/a', '10.5555/e'].map((doi) => ({ doi, nature: 'Reinstatement', date: '1/2/2024' }));
  assert.equal((await load(daemon, [...notices, ...reinstated])).added, 2);
  await marked(review, 0, undefined);
  assert.equal((await study(review, 4)).retraction, 'From PubMed');
  assert.deepEqual(
    (await read(review, 'inbox')).items.filter(({ retraction }: Schemas['NoticeView']) => retraction),
    [],
  );
  await verified(review);
});

test('a cut, older or foreign file is refused, and only the operator may load one', async (context) => {
  const daemon = await start(context),
    review = await Review.create(daemon),
    file = `${dataOf(daemon)}/retraction_watch.csv`;
  const verb = (status: number, ...words: string[]) =>
    ctl(['retractions', ...words, '--control', daemon.control], status);
  const notices = [{ doi: '10.5555/a' }, { doi: '10.5555/b' }],
    whole = retractionFile(notices);
  assert.equal(verb(0, 'status'), 'No list of retractions is loaded.\n');
  writeFileSync(file, whole);
  assert.match(
    verb(0, 'load', file),
    /^New notices: 2\nThe list has 2 notices, and was loaded on .* The newest is dated 2023-07-12\.\nWarning: .*\n$/,
  );
  const before = (await asOperator(daemon, 'GET', '/v1/server/retractions')).json;

  for (const [text, cause] of [
    [whole.slice(0, -12), /middle of row 3/],
    [retractionFile(notices.slice(0, 1)), /fewer notices than the loaded list \(1 against 2\)/],
    [retractionFile(notices.map((each) => ({ ...each, date: '1/1/2020' }))), /older than the loaded list/],
    ['title,doi\nA,10.5555/a\n', /not the Retraction Watch database/],
  ] as const) {
    const reply = await loadRetractions(daemon, text);
    assert.equal(reply.problem.outcome, 'ValidationFailed');
    assert.match(reply.text, cause);
  }
  const sent = { text: whole, headers: { 'Content-Type': 'text/csv' } };
  await review.admin.refused('NotFound', 'PUT', '/v1/server/retractions', sent);
  await review.admin.refused('NotFound', 'GET', '/v1/server/retractions');

  writeFileSync(
    file,
    retractionFile([{ doi: '10.5555/a' }])
      .replace('\n1,', '\n9,')
      .replace('/a', '/c'),
  );
  assert.match(verb(0, 'load', file, '--force'), /New notices: 1/);
  assert.deepEqual((await asOperator(daemon, 'GET', '/v1/server/retractions')).json, before);
  await review.addStudies(['a', 'b', 'c'].map((name) => ({ title: name, doi: `10.5555/${name}` })));
  for (const at of [0, 1, 2]) await marked(review, at, RETRACTED);
});

test('the lead of an archived review is told once, with each result without the trial', async (context) => {
  const daemon = await start(context),
    published = await Published.of(daemon, [30, 38, 36], { model: 'inverseVariance' }),
    { review } = published;
  const other = onMongoDB ? await daemon.beside() : daemon;
  context.after(() => other === daemon || other.done());
  await published.save('Published');
  await published.add(40);
  await published.exclude(review.studies[1]!);
  assert.deepEqual(await published.get('retractions'), { list: null, studies: [] });
  const earlier = await manuscriptOf(review);
  assert.doesNotMatch(textOf(earlier), /retract/i);

  ctl(['project', 'archive', '--project', review.project, '--control', daemon.control]);
  const doi = (at: number) => `10.1000/${review.project}.${at}`;
  await load(other, [{ doi: doi(0) }, { doi: doi(1), nature: 'Expression of concern' }]);
  const told = async (caller = review.admin): Promise<Schemas['NoticeView'][]> =>
    (await body(caller.get(`${review.path}/inbox`))).items.filter((each: Schemas['NoticeView']) => each.retraction);
  await until('the notice', async () => (await told()).length > 0);
  assert.deepEqual(
    (await told()).map(({ studyId }) => studyId),
    [review.studies[0]],
  );
  assert.deepEqual(await told(published.reviewer), []);
  const findings: Schemas['ReviewChecks']['findings'] = (await read(review, 'checks')).findings;
  assert.match(JSON.stringify(findings.filter(({ kind }) => kind === 'retracted')), new RegExp(RETRACTED));

  // The trials weigh the same, so each estimate is the mean of their differences: -10, -2, -4 and 0.
  const { list, studies }: Schemas['ProjectRetractions'] = await published.get('retractions');
  assert.equal(list!.notices, 2);
  assert.deepEqual(
    studies.flatMap(({ retracted, impacts }) =>
      impacts.map(({ label, version, analyses: [analysis] }) =>
        [
          label,
          retracted,
          version?.name ?? 'now',
          analysis!.with.text.split(' ')[0],
          analysis!.without.text.split(' ')[0],
        ].join(' '),
      ),
    ),
    [
      'Author0 2000 true now −4.67 −2.00',
      'Author0 2000 true Published −5.33 −3.00',
      'Author1 2001 false Published −5.33 −7.00',
    ],
  );
  const text = textOf(await manuscriptOf(review));
  assert.match(text, /Retraction Watch database \(2 notices, loaded on .*; the newest was dated 12 July 2023\)/);
  assert.match(text, /We know of a retraction of 1 included report \[\d+\]\./);
  assert.doesNotMatch(textOf(await manuscriptOf(review, `?asOf=${earlier.cut.stamp}`)), /retract/i);
});

test('a project that moves to a server without a list claims no check of its later studies', async (context) => {
  const first = await start(context),
    second = await first.beside({ store: 'embedded' });
  context.after(() => second.done());
  const published = await Published.of(first, [30, 38]),
    { review, reviewer } = published;
  const isCompared = async () => (await published.get('retractions')).list !== null;
  await load(first, [{ doi: '10.5555/a' }]);
  await until('the first check', isCompared);
  loadDump(second, dump(review), 0, '--keep-members');
  for (const person of [review.admin, reviewer]) person.moveTo(second);
  await published.add(36);
  assert.equal(await isCompared(), false);
  assert.match(textOf(await manuscriptOf(review)), /We did not look up 1 report that we added later\./);

  await load(second, [{ doi: '10.5555/a' }]);
  await until('the second check', isCompared);
  assert.doesNotMatch(textOf(await manuscriptOf(review)), /did not look up/);
});

const sample = testData('retractions/sample.csv');
test('a sample of the real database loads', { skip: sample.skip }, async (context) => {
  const daemon = await start(context),
    review = await Review.create(daemon);
  await review.addStudies([{ title: 'Motor noise', pmid: '36035816' }]);
  assert.match(ctl(['retractions', 'load', sample.path, '--control', daemon.control]), /^New notices: 20\n/);
  await marked(review, 0, `${RETRACTED} (doi: 10.1155/2023/9756480)`);
});

test('a first file that is too short gets a warning, and the metrics give its size and age', async (context) => {
  const daemon = await Daemon.start({ 'verify-interval-seconds': '1' });
  context.after(() => daemon.done());
  const metric = async (name: string) => {
    const text = await (await fetch(`${daemon.admin}/metrics`)).text();
    return Number(new RegExp(`^evidenced_retraction_list_${name} (.*)`, 'm').exec(text)![1]);
  };
  assert.deepEqual([await metric('notices'), await metric('loaded_timestamp_seconds')], [0, 0]);

  const { list } = await load(daemon, [{ doi: '10.5555/a' }, { pmid: '77' }]);
  assert.match(list.warning, /may have been cut short/);
  assert.match(ctl(['retractions', 'status', '--control', daemon.control]), /has 2 notices.*\nWarning: The whole/);
  await until('the metrics', async () => (await metric('loaded_timestamp_seconds')) > 0);
  assert.equal(await metric('notices'), 2);
  assert.ok(Math.abs((await metric('loaded_timestamp_seconds')) - Date.parse(list.loadedAt) / 1000) < 1);
});

test("a blinded reader does not get a hidden version's digest from the lead's cached list", async (context) => {
  const daemon = await start(context);
  const published = await Published.of(daemon, [30, 38]);
  const { review } = published;
  const { abstracts, fullTexts, reviewer } = published;
  const panel = await Screening.add(
    review,
    { agreement: { mode: 'majority', reviewers: 3 } },
    { requiresInclude: fullTexts.profile },
  );
  const second = await review.member('reviewer');
  const third = await review.member('reviewer');
  for (const study of review.studies)
    for (const voter of [reviewer, second, third]) await body(panel.decide(voter, study, 'include'));
  const undecided = await published.record();
  for (const step of [abstracts, fullTexts, panel]) await body(step.decide(reviewer, undecided, 'include'));
  await body(panel.decide(second, undecided, 'exclude'));
  const ada = await review.member('admin');
  await published.save('Published');
  await load(daemon, [{ doi: `10.1000/${review.project}.0` }]);
  await marked(review, 0, RETRACTED);

  assert.match(await published.text('retractions'), /"digest"/);
  const { text } = await ada.get(`${review.path}/retractions`);
  assert.match(text, /"Published"/);
  assert.doesNotMatch(text, /"digest"/);
});
