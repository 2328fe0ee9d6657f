// Every kind of to-do leads to its remedy.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { askForAdditions } from '../http/support/additions.js';
import { External, idle } from '../http/support/adoption.js';
import type { Caller } from '../http/support/caller.js';
import { Chain } from '../http/support/chain.js';
import { importCsv } from '../http/support/flow.js';
import { approve, choose, start, taskPath } from '../http/support/gold.js';
import { gradedReview, judgement, seen, summaryOf } from '../http/support/grade.js';
import { find } from '../http/support/merging.js';
import { Review } from '../http/support/review.js';
import { body, Screening } from '../http/support/screening.js';
import { Tab } from '../http/support/tab.js';
import { analysedReview } from './analyses.js';
import { audit, sees, visit } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { todoItem, type TodoKind } from './todo.js';

setUpStories();

/** `person` is the administrator unless it is given. */
type Situation = { review: Review; person?: Caller };
type Case = { arrange: () => Promise<Situation>; remedy: (page: Page) => Locator };

const control = (name: string | RegExp) => (page: Page) => {
  const main = page.getByRole('main');
  return main.getByRole('button', { name, exact: true }).or(main.getByRole('link', { name, exact: true }));
};
const fileInput = (page: Page) => page.locator('[type=file]');

async function importedTwice(): Promise<Situation> {
  const review = await Review.create(daemon);
  await importCsv(review, 'title\nEarly walking after hip surgery part 1\n', '?source=A&findDuplicates=false');
  await importCsv(
    review,
    'title,year\nEarly walking after hip surgery part 1,2015\n',
    '?source=B&findDuplicates=false',
  );
  return { review };
}

async function included(): Promise<Chain> {
  const chain = await Chain.ready(daemon, 1);
  await chain.include(chain.review.studies[0]!);
  return chain;
}

async function saved(): Promise<Chain> {
  const chain = await included();
  await chain.extract(chain.ada, chain.review.studies[0]!, 'save');
  return chain;
}

async function extracted(): Promise<Chain> {
  const chain = await included();
  for (const person of [chain.ada, chain.ben]) await chain.extract(person, chain.review.studies[0]!, 'complete');
  return chain;
}

async function finalised(): Promise<Chain> {
  const chain = await extracted();
  await approve(chain.review);
  return chain;
}

/** The checks run only while some study has final answers, so the second study keeps its own. */
async function twoFinalised(): Promise<Chain> {
  const chain = await Chain.ready(daemon, 2);
  for (const study of chain.review.studies) {
    await chain.include(study);
    for (const person of [chain.ada, chain.ben]) await chain.extract(person, study, 'complete');
  }
  await approve(chain.review);
  return chain;
}

async function voted(...decisions: string[]): Promise<Screening> {
  const review = await Review.create(daemon);
  const stage = await Screening.add(review, { agreement: { mode: 'dual' } });
  await review.addStudies([{ title: 'A trial' }]);
  for (const decision of decisions)
    await body(stage.decide(await review.member('reviewer'), review.studies[0]!, decision));
  return stage;
}

const complete = ({ review, path }: Screening) => body(review.admin.finish(`${path}/complete`, { body: {} }));

/** Null: it is never in a list. The server does an operation, and the first import has the whole Overview. */
const CASES: Record<TodoKind, Case | null> = {
  operation: null,
  firstImport: null,
  missingFiles: {
    async arrange() {
      const review = await Review.ready(daemon, 1);
      await body(review.admin.post(`${review.path}/missing-files`, { names: ['embase.ris'] }));
      return { review };
    },
    remedy: fileInput,
  },
  unsearched: { arrange: importedTwice, remedy: control('Find duplicates') },
  pairs: {
    async arrange() {
      const { review } = await importedTwice();
      await find(review);
      return { review };
    },
    remedy: control('Not duplicates'),
  },
  unpublished: {
    async arrange() {
      const review = await Review.create(daemon);
      const form = { name: 'Data', capacity: { target: 1 }, questions: [{ id: 'n', label: 'N', kind: 'integer' }] };
      const { id: formId } = await body(review.admin.post(`${review.path}/forms`, form));
      await body(review.admin.post(`${review.path}/stages`, { name: 'Extraction', formId }));
      return { review };
    },
    remedy: control('Edit the form'),
  },
  external: { arrange: async () => External.ofForm(await Review.ready(daemon, 1)), remedy: fileInput },
  votes: {
    async arrange() {
      const { review } = await voted();
      return { review, person: await review.member('reviewer') };
    },
    remedy: control(/^Include/),
  },
  conflicts: { arrange: () => voted('include', 'exclude'), remedy: control(/Include/) },
  fullTexts: {
    async arrange() {
      const chain = await Chain.ready(daemon, 1);
      await chain.screen(chain.review.studies[0]!, 'include');
      return chain;
    },
    remedy: (page) => page.getByText('Attach a PDF'),
  },
  forms: {
    arrange: () => included().then(({ review, ada }) => ({ review, person: ada })),
    remedy: control('Complete'),
  },
  unfinished: {
    arrange: () => saved().then(({ review, ada }) => ({ review, person: ada })),
    remedy: control('Complete'),
  },
  additions: {
    async arrange() {
      const { review, ada } = await finalised();
      await askForAdditions(review);
      return { review, person: ada };
    },
    remedy: (page) => page.getByRole('textbox', { name: 'In which country?' }),
  },
  leftForms: {
    async arrange() {
      const { review, ada } = await saved();
      await body(review.admin.post(`${review.path}/members`, { investigatorId: ada.id, roles: [] }));
      return { review };
    },
    remedy: (page) => page.getByRole('button', { name: 'Pass on the forms' }),
  },
  comparisons: { arrange: extracted, remedy: control('Compare') },
  queries: {
    async arrange() {
      const { review, ada } = await finalised();
      const { answers } = await body(ada.get(`${taskPath(review)}/gold`));
      await body(ada.post(`${taskPath(review)}/queries`, { revision: answers[0].revision, message: 'Sure?' }));
      return { review };
    },
    remedy: control('Open the discussion'),
  },
  corrections: {
    async arrange() {
      const { review } = await twoFinalised();
      const path = `${taskPath(review)}/task/draft`;
      const { generation, draftEtag, baseVersion } = (await start(review.admin, taskPath(review))).bases;
      const draft = { generation, draftEtag, baseVersion, resolution: choose({ participants: 2 }) };
      await body(review.admin.ask('PUT', path, { body: draft }));
      return { review };
    },
    remedy: control('Open the comparison'),
  },
  outdated: {
    async arrange() {
      const { review, ada } = await twoFinalised();
      const { versionId } = await body(ada.get(review.session()));
      await body(
        ada.post(`${review.session()}/withdraw`, { stage: review.stage, baseVersion: versionId, draft: null }),
      );
      return { review };
    },
    remedy: control('Open the comparison'),
  },
  changeRequests: {
    async arrange() {
      const { review, fullText, ada } = await included();
      const studyId = review.studies[0]!;
      await complete(fullText);
      const baseDecision = (await fullText.read(ada, studyId)).own!.id;
      const change = { decide: { profileVersion: 1, decision: 'exclude', baseDecision } };
      await body(ada.post(`${fullText.path}/change-requests`, { studyId, reason: 'Misread', change }));
      return { review };
    },
    remedy: control('Open the discussion'),
  },
  frozen: {
    async arrange() {
      const stage = await voted('include');
      await complete(stage);
      return stage;
    },
    remedy: control('Reopen'),
  },
  unopened: {
    async arrange() {
      const review = await Review.ready(daemon, 2);
      const stage = await Screening.add(review, { agreement: { mode: 'single' } });
      await body(review.admin.post(`${stage.path}/batches`, { planVersion: 0, studies: [review.studies[0]] }));
      await body(stage.decide(await review.member('reviewer'), review.studies[0]!, 'include'));
      return { review };
    },
    remedy: (page) => page.getByRole('radio', { name: 'Open all records' }),
  },
  findings: {
    async arrange() {
      const { review } = await finalised();
      await body(
        review.admin.post(`${review.path}/stages`, {
          name: 'Unscreened',
          formId: review.form,
          clear: ['requiresInclude'],
        }),
      );
      await idle(review);
      await body(
        review.admin.post(`${review.path}/studies/${review.studies[0]}/retrieval`, { status: 'notRetrieved' }),
      );
      return { review };
    },
    remedy: (page) => page.locator('.problem .primary'),
  },
  ratings: {
    async arrange() {
      const review = await gradedReview(daemon);
      const { admin, path } = review;
      const { definition } = (await summaryOf(review)).proposals[0]!;
      const { id } = await body(admin.post(`${path}/grade-tables`, { definition }));
      const row = (await summaryOf(review)).tables[0]!.rows[0]!;
      await body(admin.post(`${path}/grade-tables/${id}/rate`, { ...seen(row), judgement: judgement() }));
      await body(admin.post(`${path}/studies/${review.studies[0]}/remove`, { reason: 'Retracted' }));
      return { review };
    },
    remedy: control(/^Review Death/),
  },
};

test('every kind of to-do has a case', () => {
  const { components } = JSON.parse(readFileSync('api/openapi.json', 'utf8'));
  const schema = components.schemas.TodoItem.properties.kind;
  assert.deepEqual(Object.keys(CASES).sort(), schema['x-extensible-enum'].sort());
});

for (const [kind, each] of Object.entries(CASES) as [TodoKind, Case | null][])
  if (each)
    story(`the to-do ${kind} opens the page with its remedy`, async () => {
      const { review, person = review.admin } = await each.arrange();
      const page = await open(person, `/projects/${review.project}`);
      await todoItem(page, kind).getByRole('link').click();
      await page.locator('.todo').waitFor({ state: 'detached' });
      await each.remedy(page).first().waitFor({ state: 'attached' });
    });

story('the badges count the items of the list', async () => {
  const review = await Review.ready(daemon, 3);
  const ada = await review.member('reviewer');
  await new Tab(review, ada).put({ participants: 2 });
  const page = await open(ada, `/projects/${review.project}`);
  await sees(todoItem(page, 'unfinished'), '1 form to finish');
  await sees(todoItem(page, 'forms'), '2 studies to extract');
  await page.getByRole('navigation').getByRole('link', { name: 'Extraction 3' }).waitFor();
  await audit(page, 'to-do');
});

story('an outdated count of problems is corrected without a visit to the checks', async () => {
  const { page, add } = await analysedReview();
  const results = page.getByRole('navigation').getByRole('link', { name: /^Results \d+$/ });
  await add({ Lund: { n: 1 } });
  await page.clock.install();
  await page.reload();
  const before = await results.innerText();
  await visit(page, 'Studies');
  await add({ Berg: { n: 1 } });
  const quick = page.waitForResponse(/overview\?review=true$/);
  await visit(page, 'Protocol');
  assert.equal((await (await quick).json()).complete, false);
  const recounted = results.filter({ hasNotText: before.replace(/\D/g, '') });
  await page.clock.fastForward(15_000);
  await recounted.waitFor();
});
