// Data change at random. The old Word files must get a comment exactly where they differ from the new ones.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { ownTextReader, type Printed } from '../../../web/src/rules/document/own-text.js';
import { chooseMethods, confirm, pooled } from '../../http/support/analyses.js';
import type { Schemas } from '../../http/support/caller.js';
import { judgement, rateAll, stateKind } from '../../http/support/grade.js';
import { add, reviewOf } from '../../http/support/outcome-form.js';
import { means, trial } from '../../http/support/pooling.js';
import type { Review } from '../../http/support/review.js';
import { body } from '../../http/support/screening.js';
import { click } from '../browser.js';
import { checked, commentsOf } from '../checked_document.js';
import { daemon, open, setUpStories, story } from '../stories.js';
import { partOf, savedWord } from '../word_file.js';

setUpStories();

function studiesOf(seed: number) {
  const below = (most: number) => Math.floor(((seed = (seed * 48271) % 2147483647) / 2147483647) * most);
  below(1);
  const arm = (participants: number, least: number) => ({ events: least + below(30), participants });
  return {
    deaths(at: number) {
      const arms = { Aspirin: arm(100 + below(200), 3), Warfarin: arm(100 + below(200), 12) };
      return () => ({ ...trial({ outcome: 'Death from stroke', format: 'events' }, arms)(), children: at % 2 === 0 });
    },
    pain: () => means({ Aspirin: 28 + below(10), Warfarin: 38 + below(5) }, { listed: 'pain' }),
  };
}

async function analysed(studies: Parameters<typeof reviewOf>[1]): Promise<Review> {
  const review = await stateKind(await reviewOf(daemon, studies));
  await chooseMethods(review, { model: 'derSimonianLaird', hartungKnapp: true, trimAndFill: 'L0' });
  const main = await pooled(review, await confirm(review, { event: { name: 'death', is: 'unwanted' } }));
  await confirm(review);
  await rateAll(review, { ...judgement({}), size: 'small' });
  const definition = { ...main.analysis.definition, name: 'By age', role: 'subgroup', subgroupQuestionId: 'children' };
  await body(review.admin.post(`${review.path}/analyses`, { definition }));
  return review;
}

const NUMBER = /(?<![\p{L}\d.])\d+(?:,\d{3})*(?:\.\d+)?/gu;
const LABEL = /\[\d+([,–] ?\d+)*\]|(Table|Figure|Appendix) S?\d+|[Aa]nalysis \d+|version [\d.]+|95%/g;

const isNoteToAuthors = (text: string) => /^\[[^\]]*\]\n$/.test(text);

/** Each table row, and each paragraph outside tables. */
function blocksOf(word: Buffer) {
  const [files, targets, comments] = [unzipSync(word), partOf(word, '_rels/document.xml.rels'), commentsOf(word)];
  return partOf(word)
    .match(/<w:tr>.*?<\/w:tr>|<w:p>.*?<\/w:p>/gs)!
    .map((xml) => {
      const pieces = [...xml.matchAll(/<w:t(?: [^>]*)?>([^<]*)|descr="([^"]*)|<\/w:p>|<w:br/g)];
      // Our file escapes an apostrophe, and the commented copy does not.
      const text = pieces
        .map(([, run, alt]) => run ?? alt ?? '\n')
        .join('')
        .replace(/&apos;|&#39;|&#x27;/g, "'");
      const id = /r:embed="([^"]*)/.exec(xml)?.[1];
      const image = id && new RegExp(`Id="${id}"[^>]*Target="([^"]*)`).exec(targets)![1];
      return {
        text: /Bibliography/.test(xml) || isNoteToAuthors(text) ? '' : text.replace(LABEL, ''),
        picture: image && Buffer.from(files[`word/${image}`]!).toString('base64'),
        comments: [...xml.matchAll(/<w:commentRangeStart/g)].map(() => comments.shift()).join(' '),
      };
    });
}

async function wordFiles(page: Page): Promise<Buffer[]> {
  await page.reload();
  return [await savedWord(page, 'Paper'), await savedWord(page, 'Supplement')];
}

function assertCommented(copy: Buffer, next: Buffer[]) {
  const present = next.flatMap((word) => blocksOf(word));
  const numbersOf = (text: string): string[] => text.match(NUMBER) ?? [];
  const shapeOf = (text: string) => text.replace(NUMBER, '#');
  for (const { text, picture, comments } of blocksOf(copy)) {
    const isKept = present.some((each) => each.text === text && each.picture === picture);
    if (isKept) assert.equal(comments, '', text);
    else if (picture) assert.match(comments, /^Replace this figure/, text);
    const alike = present.filter((each) => shapeOf(each.text) === shapeOf(text));
    if (isKept || picture) continue;
    const isTold = (now: string) =>
      numbersOf(now).every((number, at) => number === numbersOf(text)[at] || numbersOf(comments).includes(number));
    if (alike.length > 0)
      assert.ok(
        alike.some((now) => isTold(now.text)),
        `${text}\n${alike[0]!.text}\n${comments}`,
      );
    else if (
      /\d\.\d/.test(text) &&
      !present.some((now) => numbersOf(text).every((n) => numbersOf(now.text).includes(n)))
    )
      assert.notEqual(comments, '', text);
  }
}

function assertListed(word: Buffer, { results }: Schemas['ReviewValues']) {
  const values = results.flatMap(Object.values).map((value) => Math.abs(Number(value)));
  const isListed = (printed: string) =>
    values.some((value) => Math.abs(value - Number(printed)) <= 0.5001 * 10 ** -printed.split('.')[1]!.length);
  const text = blocksOf(word).map((block) => block.text);
  const unlisted = text.flatMap((each) =>
    (each.replace(/p &lt; [\d.]+/g, '').match(NUMBER) ?? []).flatMap((n) =>
      n.includes('.') && !isListed(n) ? `${n} in ${each}` : [],
    ),
  );
  assert.deepEqual(unlisted, []);
}

test('a figure that the manuscript has lost is found, and one that it keeps is not', () => {
  const figure: Printed = { name: 'Pain', texts: [{ slot: 'pain page 0', text: 'Forest plot' }], drawn: '0.52' };
  const reprints = (after: Printed[]) => ownTextReader([figure], after)('Forest plot').flatMap((each) => each.reprints);
  assert.deepEqual([reprints([]), reprints([figure])], [[{ name: 'Pain', now: undefined }], []]);
});

for (const seed of (process.env['DOCUMENT_SEEDS'] ?? '1 2').split(' ').map(Number))
  story(`every changed number of our Word files gets a comment, and nothing else does (seed ${seed})`, async () => {
    const { deaths, pain } = studiesOf(seed);
    const review = await analysed([...Array.from({ length: 11 }, (_, at) => deaths(at)), pain(), pain(), pain()]);
    const page = await open(review.admin, `/projects/${review.project}/manuscript`);
    const old = await wordFiles(page);
    const values = await body(review.admin.get(`${review.path}/exports/values.json`));
    for (const word of old) assertListed(word, values);

    await add(review, seed % 2 === 1 ? [deaths(seed)] : [deaths(seed), pain()]);
    const next = await wordFiles(page);
    await click(page, 'Check my document');
    for (const word of old) assertCommented(await checked(page, word), next);
    for (const word of next) assert.deepEqual(commentsOf(await checked(page, word)), []);
  });
