// A lead goes through the checks, and downloads everything for the paper.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import { Daemon } from '../../http/support/daemon.js';
import { pdf, sha256, upload } from '../../http/support/full_texts.js';
import { approve } from '../../http/support/gold.js';
import { cells, flatten, questions } from '../../http/support/results.js';
import { Review } from '../../http/support/review.js';
import { body, Screening } from '../../http/support/screening.js';
import { audit, card, click, faults, launch, MARKUP, newProfile, problem, sees, skip, visit } from '../browser.js';

async function extracted(daemon: Daemon): Promise<Review> {
  const review = await Review.create(daemon),
    ada = await review.member('reviewer');
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await review.addForm({ target: 1 }, questions);
  await body(
    review.admin.finish(`${review.path}/stages/${review.stage}/settings`, {
      body: { baseVersion: 1, requiresInclude: screening.profile },
    }),
  );
  await review.addStudies(
    ['Møller', 'Baker', 'Chen'].map((authors, at) => ({
      title: `${at === 1 ? 'RETRACTED: ' : ''}Early walking after hip surgery, trial ${at + 1}`,
      authors,
      year: 2020,
    })),
  );
  await body(review.admin.finish(`${review.path}/duplicates/find`, { body: {} }));
  const paper = pdf();
  const quotes = [{ sha256: sha256(paper), page: 1, text: '27/138 and 31/138 patients died' }];
  for (const [at, deaths] of [72, 27].entries()) {
    const instances = [
      { arm: 'Walking', control: false, n: 138, deaths },
      { arm: 'Rest', control: true, n: 138, deaths: 31 },
    ];
    const answers = flatten({ blinding: 'a', overall: 'b', arm: { instances } }).map((answer) => ({
      ...answer,
      quotes,
    }));
    await body(screening.decide(ada, review.studies[at]!, 'include'));
    await body(upload(review, review.admin, review.studies[at]!, paper, 'name=paper.pdf'));
    await body(ada.post(`${review.session(review.studies[at])}/complete`, review.body({}, { answers })));
  }
  await approve(review);
  return review;
}

test('findings lead to their remedy, and the paper’s files say which were accepted', { skip }, async (t) => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
    browser = await launch();
  t.after(() => Promise.all([browser.close(), daemon.done()]));
  const review = await extracted(daemon),
    page = await newProfile(browser);
  async function paper() {
    const [file] = await Promise.all([page.waitForEvent('download'), click(page, 'Download everything')]);
    return unzipSync(readFileSync(await file.path()));
  }
  await page.goto(`${daemon.api}/app/#/projects/${review.project}/prisma?token=${review.admin.token}`);
  await sees(page, '2 problems to fix');
  await click(page, 'See the checks');
  await click(page, 'More for the checks › List the unfinished work › List the studies');
  await page.getByRole('link', { name: /trial 3/ }).waitFor();
  await page.goBack();
  await click(page, 'Correct the number');
  await sees(page, 'No differences left');
  await page.goBack();
  await problem(page, 'The paper is retracted')
    .getByRole('button', { name: /^Dismiss / })
    .click();
  await page.getByLabel('Reason').fill(`For a sensitivity analysis ${MARKUP}`);
  await click(page, 'Dismiss it');
  await page.getByText('1 dismissed').click();
  await sees(card(page, 'Dismissed'), 'Baker 2020');
  await sees(page.locator('.places'), /^1$/);
  await audit(page, 'checks');

  await visit(page, 'Exports');
  await sees(page, '1 problem to fix');
  await audit(page, 'paper');
  const files = await paper(),
    file = (name: string) => files[Object.keys(files).find((path) => path.endsWith(name))!]!;
  assert.match(
    strFromU8(file('README.txt')),
    /2 open findings.*72 is not in.*Accepted: .*Baker 2020.*Reason: For a sensitivity/s,
  );
  const { name } = await body(review.admin.get(`${review.path}/forms/${review.form}`));
  const { findings } = await body(review.admin.get(`${review.path}/checks`));
  const { title, effect } = findings.find(({ kind }: { kind: string }) => kind === 'notInQuote');
  assert.ok(
    strFromU8(file('README.txt')).includes(`OPEN: ${title} (${name})\n  ${effect}\n  Møller 2020`),
    'with its form and its effect',
  );
  assert.deepEqual(cells(strFromU8(file('for-R/effects.csv')), 'study', 'ai'), ['Baker 2020|27', 'Møller 2020|72']);
  assert.match(strFromU8(unzipSync(file('effects.xlsx'))['xl/worksheets/sheet1.xml']!), /Møller 2020.*<v>72<\/v>/);
  const png = Buffer.from(file('prisma.png'));
  assert.equal(png.toString('latin1', 1, 4), 'PNG');
  assert.ok(png.readUInt32BE(16) > 1800, 'wide enough to print');

  await page.getByText('An earlier day', { exact: true }).click();
  await page.getByLabel('As of an earlier day').fill('2020-01-01');
  await sees(page, 'answers of that day');
  assert.match(strFromU8((await paper())['README.txt']!), /as of 2020-01-01(?!.*effects\.xlsx)/s);
  await visit(page, 'Checks');
  await page.getByText('1 dismissed').click();
  await click(page, 'Reopen');
  await sees(page, '2 problems to fix');
  assert.deepEqual(faults, []);
});
