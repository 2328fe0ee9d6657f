// Checks a Word file against two states of the review. It is a script of its own, which loads on demand.
import type { Parts as Manuscript } from '../../../components/manuscript/model';
import { findStaleNumbers, type Passage } from '../../../rules/document/match';
import { ownTextReader } from '../../../rules/document/own-text';
import { mentionsOf, unfoundChanges, type Mention, type Unfound } from '../../../rules/document/report';
import type { Values } from '../../../rules/document/values';
import { replaceComments } from './comments';
import { childrenOf, MOST_FILE_BYTES, Parts, tooLarge } from './parts';
import { printedOf } from './printed';
import { blocksOf } from './text';

/** A passage, and the rest of its sentence. */
export type Excerpt = [before: string, typed: string, after: string];

export type Checked = {
  copy: Blob;
  changed: (Mention & { excerpt: Excerpt })[];
  unmatched: Excerpt[];
  unfound: Unfound[];
};

/** Of a sentence, on each side. */
const MOST_EXCERPT_CHARACTERS = 200;
const MOST_PASSAGES = 10_000;
const MOST_NUMBERS = 150_000;

async function open(file: Blob): Promise<Parts> {
  if (file.size > MOST_FILE_BYTES) throw tooLarge();
  return new Parts(new Uint8Array(await file.arrayBuffer()));
}

/** The time of the records, if the file began as our download. Throws for a file that cannot be checked. */
export async function sourceTimeOf(file: Blob): Promise<string | undefined> {
  const properties = (await open(file)).related('core-properties', '');
  const description = (properties && childrenOf(properties, 'description')[0]?.textContent) ?? '';
  const time = /\d{4}-\d\d-\d\dT[\d:.]{8,12}Z/.exec(description)?.[0];
  return time && Date.parse(time) <= Date.now() ? time : undefined;
}

function excerptOf(text: string, { start, end, typed, sentence }: Passage): Excerpt {
  const from = Math.max(sentence.start, start - MOST_EXCERPT_CHARACTERS);
  const to = Math.min(sentence.end + 1, end + MOST_EXCERPT_CHARACTERS);
  return [
    (from > sentence.start ? '…' : '') + text.slice(from, start),
    typed,
    text.slice(end, to) + (to < sentence.end ? '…' : ''),
  ];
}

/** The review at one time. */
export type State = Values & { manuscript: Manuscript };

export async function checkDocument(file: Blob, before: State, after: State): Promise<Checked> {
  const parts = await open(file);
  const blocks = blocksOf(parts);
  const texts = blocks.map(({ text }) => text);
  if (texts.join(' ').split(/\d+(?:\.\d+)?/, MOST_NUMBERS).length === MOST_NUMBERS) throw tooLarge();
  const isPicture = (paragraph: number) => blocks[paragraph]!.isPicture ?? false;
  const ownPassagesOf = ownTextReader(printedOf(before.manuscript), printedOf(after.manuscript));
  const { marks, unmatched, cited } = findStaleNumbers(texts, before, after, ownPassagesOf);
  if (marks.length + unmatched.length > MOST_PASSAGES) throw tooLarge();
  const mentions = mentionsOf(marks, isPicture).map((mention) => ({
    ...mention,
    // The estimate, if that has changed.
    place: mention.marks.find(({ label }) => !label) ?? mention.marks[0]!,
  }));
  mentions.sort(({ place: a }, { place: b }) => a.paragraph - b.paragraph || a.start - b.start);
  const comments = mentions.map(({ place, lines }) => ({ ...place, block: blocks[place.paragraph]!, lines }));
  replaceComments(parts, comments, new Date());
  return {
    copy: parts.write(),
    changed: mentions.map((mention) => ({
      ...mention,
      excerpt: excerptOf(texts[mention.place.paragraph]!, mention.place),
    })),
    unmatched: unmatched.map((passage) => excerptOf(texts[passage.paragraph]!, passage)),
    unfound: unfoundChanges(before, after, cited),
  };
}
