// A review without numbers: its statements are grouped into themes, which reach Word.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { COST, Interviews, QUOTES, TRAVEL, TRUST } from '../http/support/themes.js';
import { audit, click, MARKUP, question, sees, visit } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { paragraphsOf, savedWord } from './word_file.js';

setUpStories();

const ACCESS = 'Care is out of reach';
const ASIDE = `The interviews took an hour ${MARKUP}`;
const CORRECTED = 'The clinic is two hours away';

async function put(page: Page, theme: string, ...statements: string[]) {
  for (const name of statements) await page.getByRole('checkbox', { name }).check();
  await page.getByLabel(/^Theme for/).fill(theme);
  await click(page, 'Put there');
  await page.getByLabel(/^Theme for/).waitFor({ state: 'detached' });
}

async function describe(page: Page, theme: string, text: string) {
  await click(question(page, theme), 'Describe');
  await page.getByLabel('What the studies found').fill(text);
  await click(page.getByRole('dialog'), 'Save');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

story('statements are grouped into themes, a correction returns to the list, and the themes reach Word', async () => {
  const interviews = await Interviews.of(daemon, [
    [COST, TRUST],
    [TRAVEL, ASIDE],
  ]);
  const { review } = interviews;
  const page = await open(review.admin, `/projects/${review.project}/analyses`);
  await click(page, 'Group findings into themes');
  await page.getByRole('combobox', { name: /^Question/ }).selectOption({ label: 'What the study found' });
  await page.getByRole('textbox', { name: /^Name/ }).fill('Why patients stop treatment');
  await audit(page, 'themes-new');
  await click(page, 'Save');
  await sees(question(page, 'To group'), QUOTES[COST]!);

  await put(page, ACCESS, COST, TRAVEL);
  await put(page, 'Trust', TRUST);
  await page.getByRole('checkbox', { name: ASIDE }).check();
  await audit(page, 'themes-grouping');
  await click(page, 'Set aside');
  await sees(question(page, 'Set aside'), ASIDE);
  await describe(page, ACCESS, 'Money and distance keep patients from treatment.');
  await describe(page, 'Trust', 'A familiar nurse keeps patients in care.');
  await click(page.getByRole('listitem').filter({ hasText: COST }), 'Quote in the text');
  await sees(question(page, ACCESS), /^In the text$/);
  await sees(question(page, ACCESS), '2 studies');

  await interviews.correct(review.studies[1]!, TRAVEL, CORRECTED);
  await visit(page, 'Checks');
  await sees(page, 'statements that were corrected after they were grouped');
  await click(page, 'Group the statements');
  await sees(question(page, 'To group'), CORRECTED);
  await sees(question(page, ACCESS), '1 study');
  await audit(page, 'themes-corrected');
  await click(page, `Keep in “${ACCESS}”`);
  await sees(question(page, ACCESS), '2 studies');

  await visit(page, 'Manuscript');
  const word = await savedWord(page);
  const paragraphs = paragraphsOf(word);
  const headings = paragraphs.filter(({ style }) => style === 'Heading3').map(({ text }) => text);
  const text = paragraphs.map((paragraph) => paragraph.text).join('\n');
  assert.deepEqual(headings, [ACCESS, 'Trust']);
  assert.match(text, /We grouped 3 statements from 2 studies into 2 themes\. We set aside 1 statement\./);
  assert.match(text, /^Money and distance keep patients from treatment\.$/m);
  assert.match(text, /“I cut the pills in half at the end of the month\.” \(Author0 2010 \[\d+\], p\. 4\)/);
  assert.match(text, /This theme rests on 2 studies: Author0 2010 \[\d+\] and Author1 2011 \[\d+\]\./);
});

story('a colleague’s description is shown before it is replaced', async () => {
  const { review, post } = await Interviews.of(daemon, [[TRUST]]);
  const described = (text?: string) => ({
    name: 'Themes',
    themes: {
      formId: review.form,
      questionId: 'statement',
      themes: [{ id: 'a', name: 'Trust', text }],
      statements: [],
    },
  });
  const { id } = await post('syntheses', { definition: described() });
  const page = await open(review.admin, `/projects/${review.project}/syntheses/${id}`);
  await click(page, 'Describe');
  await page.getByLabel('What the studies found').fill('Mine');
  await post(`syntheses/${id}`, { baseVersion: 1, definition: described('Theirs') });
  await click(page.getByRole('dialog'), 'Save');
  await sees(page.getByRole('dialog'), 'It is now “Trust”: Theirs');
  await click(page, 'Replace their text');
  await sees(page.locator('.theme-text'), 'Mine');
});

story('a long list of statements shows its first fifty, and only those are ticked', async () => {
  const findings = Array.from({ length: 60 }, (_, at) => `Finding ${at + 10}`);
  const { review } = await Interviews.of(daemon, [findings]);
  const page = await open(review.admin, `/projects/${review.project}/analyses`);
  await click(page, 'Group findings into themes');
  await page.getByRole('combobox', { name: /^Question/ }).selectOption({ label: 'What the study found' });
  await page.getByRole('textbox', { name: /^Name/ }).fill('Findings');
  await click(page, 'Save');
  await click(page, 'Tick all shown');
  assert.equal(await page.getByRole('checkbox').count(), 50);

  await click(page, 'Show all 60 statements');
  assert.equal(await page.getByRole('checkbox', { checked: true }).count(), 50);
  assert.equal(await page.getByRole('checkbox', { checked: false }).count(), 10);
});
