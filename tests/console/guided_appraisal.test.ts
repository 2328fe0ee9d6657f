// Reading tips, the passages that their terms find, and the proposed overall judgement.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toolQuestions } from '../../web/src/rules/appraisal.js';
import { copiedBias } from '../../web/src/components/answers/appraisal/domains.js';
import type { Node } from '../../web/src/rules/tree.js';
import { mildOveralls, proposedOverall } from '../../web/src/rules/overall-bias.js';
import { previewOf, rankPassages } from '../../web/src/rules/passage-ranking.js';
import { guideOf, shippedGuide, textsOf, withGuide } from '../../web/src/rules/reading-guide.js';
import { sentencesOf } from '../../web/src/rules/sentences.js';
import { FormTree, type Question } from '../../web/src/rules/tree.js';
import { upload } from '../http/support/full_texts.js';
import { body } from '../http/support/screening.js';
import { editTool } from './appraisal.js';
import { asksBeforeClosing, audit, click, picture, question, sees } from './browser.js';
import { open, setUpStories, story } from './stories.js';
import { trial } from './tables.js';
import { SERVED } from './templates.js';

setUpStories();

const TOOLS = SERVED.tools!;
const questionsOf = (id: string) => toolQuestions(TOOLS.find((tool) => tool.id === id)!);
const ROB2 = questionsOf('rob2');

const textsIn = (...pages: string[]) => sentencesOf(pages).map(({ text }) => text);
const ranked = (terms: string[], ...pages: string[]) =>
  rankPassages(sentencesOf(pages), terms).map(({ sentence }) => sentence.text);

test('a running header or footer is no part of a sentence, on left and right pages', () => {
  const texts = ['One', 'Two', 'Three', 'Four'].map((word) => `${word} goes on to the next page`);
  const footer = (at: number) => (at % 2 ? `Trials 2022, ${at}` : `${at} Trials 2022`);
  const pages = texts.map((text, at) => `Page ${at + 1} of 4Lee et al. BMC\n${text}\n${footer(at)}`);
  assert.deepEqual(textsIn(...pages), texts);
  assert.deepEqual(
    sentencesOf(pages).map(({ page, start, end }) => pages[page - 1]!.slice(start, end)),
    texts,
  );
});

test('a sentence ends at its full stop or its reference numbers, but not at an abbreviation or a decimal point', () => {
  assert.deepEqual(textsIn('As Lee et al. Showed, it was 2.5 mg (Fig. 2).12,13 Then it\nfell. 12 died.'), [
    'As Lee et al. Showed, it was 2.5 mg (Fig. 2).12,13',
    'Then it fell.',
    '12 died.',
  ]);
});

test('a sentence knows its place in the stored text, and begins after its heading', () => {
  const page = 'It ends here.\nRandomisation and masking\nWe tossed a coin.';
  const { start, end, page: number } = sentencesOf(['', page]).at(-1)!;
  assert.deepEqual([number, page.slice(start, end)], [2, 'We tossed a coin.']);
});

test('broken words and ligatures are whole, a compound keeps its hyphen, and an unknown sign stays visible', () => {
  assert.deepEqual(textsIn('a ran-\ndomised double-\nblind trial, deﬁ ned as double or blind, at \u00015'), [
    'a randomised double-blind trial, defined as double or blind, at \ufffd5',
  ]);
});

test('a table without full stops is cut into passages that can be quoted', () => {
  for (const page of ['age in years 61 62 and so on\n'.repeat(500), 'x '.repeat(5000)])
    assert.ok(textsIn(page).every(({ length }) => length <= 1200));
});

test('more terms and rarer terms rank higher, and a repeated term or sentence counts once', () => {
  const [common, repeated, rare, both] = [
    'The people were randomised in May.',
    'The randomised were randomised and randomised.',
    'A nurse opened the envelopes there.',
    'Sealed envelopes randomised all the people.',
  ];
  const page = [common, repeated, rare, both, common, 'Nothing else was done to them.'].join('\n');
  assert.deepEqual(ranked(['randomi*', 'envelope*'], page), [both, rare, common, repeated]);
});

test('the methods come before the introduction, and references never count', () => {
  const paper = [
    '1. Introduction\nEarlier trials used sealed envelopes.\nMETHODS\nWe also used sealed envelopes.',
    'Lee A, On sealed opaque envelopes, BMJ 2019;366:l4898.\nReferences\nSealed opaque envelopes in blinded trials.',
  ];
  assert.deepEqual(ranked(['sealed', 'opaque', 'envelope*'], ...paper), [
    'We also used sealed envelopes.',
    'Earlier trials used sealed envelopes.',
  ]);
});

test('a preview begins shortly before the first term', () => {
  const previews = ['After they had all given their written consent, we tossed a coin.', 'A coin decided it for us.']
    .flatMap((page) => rankPassages(sentencesOf([page]), ['coin']))
    .map(previewOf);
  assert.deepEqual(previews, ['… consent, we tossed a coin.', 'A coin decided it for us.']);
});

test('every domain of the guided tools has tips and terms that a team can edit and save', () => {
  const guided = TOOLS.filter(({ id }) => /^(rob[12]|robinsI|nos|syrcle)/.test(id));
  for (const item of guided.flatMap((tool) => toolQuestions(tool))) {
    if (item.measures !== 'biasDomain') continue;
    const guide = guideOf(item, TOOLS);
    assert.ok(guide.tips.length > 0 && guide.terms.length > 0, item.id);
    assert.equal(withGuide(item, textsOf(guide), TOOLS).guide, undefined, item.id);
  }
});

test('a copy and an item without a tool have the shipped guide, until the team has its own', () => {
  const shipped = shippedGuide('rob.missing', TOOLS);
  const item: Question = { id: 'rob.missing_2', label: 'Losses', kind: 'choice', measures: 'biasDomain' };
  assert.deepEqual(guideOf(item, TOOLS), shipped);
  assert.deepEqual(guideOf(withGuide(item, { tips: '', terms: '' }, TOOLS), TOOLS), { tips: [], terms: [] });
  assert.throws(() => withGuide(item, { tips: 'a\n'.repeat(6), terms: '' }, TOOLS), /“Losses” can have 5 tips/);
  assert.throws(() => withGuide(item, { tips: '', terms: 'a'.repeat(61) }, TOOLS), /up to 60 characters/);
});

/** The values are those of the judgements, in order. */
function judged(questions: Question[], values: string): FormTree {
  const judgements = questions.filter(({ measures }) => measures);
  return new FormTree(
    questions,
    values.split(' ').map((value, at) => ({ question: judgements[at]!.id, path: [], value })),
  );
}

test('the worst domain is proposed once all are judged, unless the tool rates quality', () => {
  const proposal = (values: string, questions = ROB2) =>
    proposedOverall(judged(questions, values), questions.at(-2)!, [])?.id;
  assert.equal(proposal('low low low low'), undefined);
  assert.equal(proposal('low low low low notApplicable'), undefined);
  assert.equal(proposal('low low low low low'), 'low');
  assert.equal(proposal('low someConcerns low low low'), 'someConcerns');
  assert.equal(proposal('someConcerns noInformation low low low'), undefined);
  assert.equal(proposal('low noInformation moderate low low low low', questionsOf('robinsI')), 'noInformation');
  assert.equal(proposal('noInformation high low low low'), 'high');
  assert.equal(proposal(Array(5).fill('notApplicable').join(' ')), undefined);
  assert.equal(proposal('low serious critical low low low low', questionsOf('robinsI')), 'critical');
  const ofQuality = ROB2.map((each) => (each.tool ? { ...each, tool: { ...each.tool, rates: 'quality' } } : each));
  assert.equal(proposal('low low low low low', ofQuality as Question[]), undefined);
});

test('an overall judgement is copied only together with all its domains', () => {
  const node = (id: string, measures: string, value?: string) =>
    ({ question: { id, measures }, path: [], answer: value && { value } }) as unknown as Node;
  const from = [node('a', 'biasDomain', 'low'), node('b', 'biasDomain', 'low'), node('all', 'biasOverall', 'low')];
  const copied = (first?: string) =>
    copiedBias([[node('a', 'biasDomain', first)], [node('b', 'biasDomain')], [node('all', 'biasOverall')]], from);
  assert.deepEqual([copied().length, copied('high').map(({ question }) => question)], [3, ['b']]);
});

test('an overall judgement may be worse than its domains, but not milder', () => {
  assert.equal(mildOveralls(judged(ROB2, 'low high low low low low')).length, 1);
  assert.deepEqual(mildOveralls(judged(ROB2, 'someConcerns someConcerns low low low high')), []);
});

const ENVELOPES = 'Each pharmacy kept a box of sealed envelopes, and the pharmacist opened one at the first visit.';

story('a reviewer quotes a passage before she judges, and follows the team’s own tips', async () => {
  const { review, ada, show } = await trial(ROB2);
  await body(review.admin.post(`${review.path}/stages/${review.stage}/name`, { name: 'Data extraction' }));
  await body(ada.ask('PUT', '/v1/me', { body: { name: 'Ada' } }));
  const page = await show(ada, 'extract');
  await sees(page, 'Follow one patient from consent');
  await sees(page, 'Passages appear here when a PDF is open.');
  const printer = await page.context().newPage();
  async function attach(html: string, name: string) {
    await printer.setContent(html);
    await body(upload(review, ada, review.studies[0]!, await printer.pdf({ format: 'A5' }), `name=${name}`));
    await page.bringToFront();
    await page.reload();
    await page.getByLabel('File', { exact: true }).selectOption({ label: name });
  }
  await attach('<hr>', 'scan.pdf');
  await sees(page, 'It may be a scan.');
  await attach(`<h2>Methods</h2><p style="break-before: page">Nobody left early. ${ENVELOPES} We ended.`, 'paper.pdf');

  const passages = page.getByRole('list', { name: 'Passages' });
  await passages.getByRole('button', { name: /^p\. 2 .*sealed envelopes/ }).click();
  await page.locator('[data-page-number="2"] .pdf-marks.shown > div').first().waitFor();
  await page.locator('.pdf-marks > .sought').first().waitFor();
  assert.equal(await passages.locator('button[tabindex="0"]').count(), 1);
  await passages.getByRole('button').first().press('ArrowRight');
  await page.keyboard.press('Enter');
  await sees(page, 'Judge this domain, or its quotes are not saved.');
  assert.equal(await asksBeforeClosing(page), true);
  await audit(page, 'guided-appraisal');
  const judge = (at: number, name: string) => page.getByRole('radio', { name, exact: true }).nth(at).check();
  await judge(0, 'High');
  await picture(page, 'appraisal', 768, 1366);
  for (const key of Array(3).fill(['Enter', 'Space']).flat()) await page.keyboard.press(key);
  assert.equal(await page.getByRole('radio', { name: 'Low', checked: true }).count(), 3);
  await click(question(page, 'Choice of the reported result'), 'More judgements');
  await judge(0, 'Not applicable');
  await sees(page, 'The worst domain suggests “High”.');
  assert.equal(await question(page, 'Overall').getByRole('radio', { checked: true }).count(), 0);
  await judge(5, 'Low');
  await sees(page, 'This is milder than “High” for “Randomisation”.');
  await page.getByRole('button', { name: 'Complete', exact: true }).click();
  await sees(page, 'An overall risk of bias is lower than that of one of its domains.');
  await click(page, 'Complete anyway');
  await sees(page, 'Nothing to review');
  const { answers } = await body(ada.get(review.session()));
  const [quote] = answers.find(({ question: id }: any) => id === 'rob.randomisation').quotes;
  assert.deepEqual([quote.page, quote.text], [2, ENVELOPES]);

  const lead = await open(review.admin, `/projects/${review.project}/forms/${review.form}`);
  await editTool(lead, 'RoB 2', async (dialog) => {
    await dialog.getByText('Reading tips and search terms').click();
    await dialog.getByLabel(/^Reading tips/).fill('Ask <u>Ada</u> first.');
    await dialog.getByLabel(/^Search terms/).fill('coin toss');
    await audit(lead, 'appraisal-tips');
  });
  await click(lead, 'Review and publish');
  await sees(lead, 'Its reading tips or search terms have changed.');
  assert.equal(await lead.getByText('What happens to the forms that are completed?').count(), 0);
  await click(lead.getByRole('dialog'), 'Publish');
  await lead.getByRole('dialog').waitFor({ state: 'detached' });
  await sees(await show(await review.member('reviewer'), 'extract'), 'Ask <u>Ada</u> first.');
});
