// The reader's page: what it shows, and what it must not. tests/console/reader_page.test.ts opens it in a browser.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { newKey } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { approve, taskPath } from './support/gold.js';
import { judgement, seen, summaryOf } from './support/grade.js';
import { ctl, dataOf } from './support/integrity.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { flatten } from './support/results.js';
import { loadRetractions, retractionFile } from './support/retractions.js';
import { body, Screening } from './support/screening.js';
import { Tab } from './support/tab.js';
import { trialWith } from './support/trials.js';
import { PLACEBO, Published, QUOTE } from './support/versions.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const NOW = 'exports/review.html';
const of = (version: string) => `versions/${version}/review.html`;
const wordsOf = (html: string) => html.replace(/<style>[^]*?<\/style>|<[^>]*>/g, '');

function csvOf(html: string, name: string) {
  const encoded = new RegExp(`download="${name}" href="data:text/csv;charset=utf-8,%EF%BB%BF([^"]*)"`).exec(html)![1]!;
  return decodeURIComponent(encoded);
}

function assertLinksResolve(html: string) {
  const ids = [...html.matchAll(/ id="([^"]*)"/g)].map(([, id]) => id);
  assert.equal(new Set(ids).size, ids.length);
  for (const [, target] of html.matchAll(/ href="#([^"]*)"/g)) assert.ok(ids.includes(target), target);
}

async function rate({ review, post }: Published) {
  const table = await post('grade-tables', { definition: (await summaryOf(review)).proposals[0]!.definition });
  const row = (await summaryOf(review)).tables[0]!.rows[0]!;
  await post(`grade-tables/${table.id}/rate`, {
    ...seen(row),
    judgement: judgement({ imprecision: [1, 'Few took part'] }),
  });
}

test('the page of an update has the changes, the quotes, the data and an outdated rating', async () => {
  const published = await Published.of(daemon, [30, 33, 36]);
  const { review, post, text } = published;
  await rate(published);
  const first = await published.save('First');
  const saved = await text(of(first));
  await post('update', { versionId: first });
  await published.correct(review.studies[1]!, 31);
  await published.add(20);

  const html = await text(NOW);
  const words = wordsOf(html);
  assertLinksResolve(html);
  assert.match(words, /Working copy, not a saved version/);
  assert.match(words, /This review is not finished/);
  assert.match(words, /The rating of certainty is outdated/);
  assert.match(words, /One study is new: Author3 2003/);
  assert.match(words, /3331“Mean pain at 8 weeks” \(p\. 4\)/);
  assert.doesNotMatch(words, /To fix before submission|PRISMA 2020 checklist|confirm or change it/);
  const numbers = parseRecords(csvOf(html, 'extracted-numbers.csv'));
  assert.deepEqual(
    numbers
      .filter(({ source }) => source !== 'none')
      .map(({ study, arm, value, page, quote }) => [study, arm, value, page, quote]),
    [['Author1 2001', 'Drug', '31', '4', QUOTE.text]],
  );
  assert.deepEqual(
    parseRecords(csvOf(html, 'analysis-rows.csv')).map(({ estimate }) => estimate),
    ['-10', '-9', '-4', '-20'],
  );

  assert.equal(await text(of(first)), saved);
  assert.match(wordsOf(saved), /Version “First”.*Few took part/s);
  assert.doesNotMatch(saved, /outdated|Author3/);
  assertLinksResolve(saved);
});

test('the page holds nothing private or blinded, and no member', async () => {
  const published = await Published.of(daemon, [30, 33]);
  const { review, reviewer, abstracts, fullTexts, post, text } = published;
  const { admin, path } = review;
  const colleague = await review.member('reviewer');
  const members = [admin, reviewer, colleague];
  const quotes = (words: string) => [{ ...QUOTE, text: words }];
  const extraction = (mean: number, more: object) => {
    const answers = flatten(trialWith({ '8 weeks': [mean, PLACEBO] })());
    return review.body({}, { answers: answers.map((answer) => ({ ...answer, ...more })) });
  };
  async function include(title: string) {
    await review.addStudies([{ title, abstract: 'SECRET abstract', pdfRelativePath: 'SECRET.pdf' }]);
    const study = review.studies.at(-1)!;
    for (const screening of [abstracts, fullTexts])
      await body(screening.decide(reviewer, study, 'include', { notes: 'SECRET note of a vote' }));
    for (const shared of [false, true])
      await body(admin.post(`${path}/studies/${study}/tags`, { name: `SECRET tag ${shared}`, shared }));
    return study;
  }
  for (const member of members)
    await body(member.ask('PUT', '/v1/me', { body: { name: 'SECRET name, secret@example.org' } }));
  const final = await include('Final');
  await body(
    reviewer.post(
      `${review.session(final)}/complete`,
      extraction(35, { notes: 'SECRET note', quotes: quotes('Public') }),
    ),
  );
  await approve(review);
  await rate(published);
  await post('update', { versionId: await published.save('First') });

  // The reasons of corrections: a query with its reply, and a withdrawal of the final answers.
  await published.correct(review.studies[0]!, 31);
  const task = taskPath(review, final);
  const gold = await body(admin.get(`${task}/gold`));
  await body(admin.post(`${task}/queries`, { revision: gold.answers[0].revision, message: 'SECRET open query' }));
  const withdrawn = taskPath(review, review.studies[1]);
  await body(
    admin.post(`${withdrawn}/gold/retract`, {
      baseGold: (await body(admin.get(`${withdrawn}/gold`))).goldId,
      reason: 'SECRET withdrawal',
    }),
  );

  const unreconciled = await include('Unreconciled');
  await body(
    reviewer.post(`${review.session(unreconciled)}/complete`, extraction(987654, { quotes: quotes('SECRET quote') })),
  );
  await new Tab(review, colleague, await include('Drafted')).put({ age: '987654' });
  const excluded = await published.record();
  await body(abstracts.decide(reviewer, excluded, 'include'));
  await body(
    fullTexts.decide(reviewer, excluded, 'exclude', {
      reason: 'design',
      notes: 'SECRET why',
      quotes: quotes('SECRET passage'),
    }),
  );
  const second = await published.save('Second');
  const dual = await Screening.add(review, { agreement: { mode: 'dual' } }, { requiresInclude: fullTexts.profile });
  await body(dual.decide(colleague, final, 'exclude', { notes: 'SECRET blinded vote' }));
  const profiles = `?screening=${abstracts.profile}&eligibility=${fullTexts.profile}`;

  assert.match(textOf(await manuscriptOf(review, profiles), 'changes'), /1 extracted number has changed/);
  for (const html of [await text(NOW + profiles), await text(of(second))]) {
    const all = html + csvOf(html, 'extracted-numbers.csv') + csvOf(html, 'analysis-rows.csv');
    for (const shown of ['Mean pain at 8 weeks', 'Not randomised', 'Unreconciled'])
      assert.ok(all.includes(shown), shown);
    assert.deepEqual(all.match(/.{0,40}(secret|987654|Table 2 differs|A typo|a{64}).{0,40}/gi), null);
    for (const { id } of members) assert.ok(!all.includes(id));
  }
  await reviewer.refused('Refused', 'GET', `${path}/${of(second)}`);
});

test('a version’s page marks a later retraction, and a frozen report has a page too', async () => {
  const published = await Published.of(daemon, [30, 33]);
  const { review, post, text } = published;
  await rate(published);
  const version = await published.save('Published');
  const frozen = await post('prisma/reports', { name: 'Frozen' });
  assert.doesNotMatch(wordsOf(await text(of(version))), /retracted/i);

  await body(loadRetractions(daemon, retractionFile([{ doi: `10.1000/${review.project}.1` }])));
  while (!(await text(NOW)).includes('retracted work')) await new Promise(setImmediate);
  const words = wordsOf(await text(of(version)));
  assert.match(words, /includes retracted work: Author1 2001 \(marked after this version was saved\)/);
  assert.match(words, /This analysis includes Author1 2001, which has a retracted report/);

  const recomputed = await text(of(frozen.id));
  assertLinksResolve(recomputed);
  assert.match(
    wordsOf(recomputed),
    /These results were recomputed.*Forest plot.*Summary of findings.*No quote recorded/s,
  );
  await review.admin.refused('NotFound', 'GET', `${review.path}/${of(newKey())}`);
});

test('the page is an attachment, and evidencectl adds the authors', async () => {
  const { review, save } = await Published.of(daemon, [30]);
  const version = await save('Published');
  // The second response comes from the cache.
  for (const route of [NOW, NOW, of(version)]) {
    const { headers } = await review.admin.get(`${review.path}/${route}`);
    assert.equal(headers.get('Content-Disposition'), 'attachment');
  }
  await review.admin.refused('Malformed', 'GET', `${review.path}/${NOW}?authors=${'x'.repeat(1001)}`);
  const [token, file] = [`${dataOf(daemon)}/admin.token`, `${dataOf(daemon)}/review.html`];
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  const options = ['--project', review.project, '--server', daemon.api, '--token-file', token, '-o', file];
  for (const verb of [
    ['export', 'reader-page'],
    ['version', 'reader-page', version],
  ]) {
    ctl([...verb, '--authors', 'Lee & <Roy>', ...options], 0);
    assert.match(readFileSync(file, 'utf8'), /Lee &amp; &lt;Roy&gt;/);
  }
});
