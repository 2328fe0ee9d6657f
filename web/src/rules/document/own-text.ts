// Finds the manuscript's own sentences, cells and figures in a document, and tells which have other numbers today.
//
// Labels identify only the usual statistics. What she kept word for word needs none, because the manuscript can be
// written for both times. So a number that the manuscript prints is found, whatever it is.
import type { Span } from '../printed/tokens';
import { numbersIn, plainText } from './typed-numbers';

/** A paragraph, a table row or a picture of the manuscript. A `slot` identifies a text's position at any time. */
export type Printed = {
  name: string;
  texts: { slot: string; text: string }[];
  /** The text inside a picture. */
  drawn?: string;
  /** The whole of a picture that was uploaded, whose text cannot be read. */
  uploaded?: string;
};

/** `now` is today's sentence. It is empty for a picture, and undefined if the manuscript has lost either. */
export type Reprint = { name: string; now?: string };
/** `numbers` are those of her sentence that have changed. A picture has none, nor has a row that is gone. */
export type OwnPassage = { sentence: Span; numbers: Span[]; reprints: Reprint[]; isLostRow?: boolean };

type Sentence = Span & { text: string; key: string; numbers: (Span & { value: string })[] };
type Own = { printed: Printed; sentences: (Sentence & { slot: string })[] };

/** Fewer characters than this can equal ours by chance, as the cell "0%" does. */
const LEAST_SHARED_CHARACTERS = 16;
const LEAST_SIMILARITY = 0.5;
/** These numbers depend on the file and on her editing. */
const REFERENCE =
  /\[\d+(?:[,-] ?\d+)*\]|\b(?:Table|Figure|Appendix) S?\d+|\b[Aa]nalys[ie]s [\d.]*\d|^[\d.]+: |\bversion \d[\d.]*\d/gm;
const SENTENCE = /[^\s][^\t\n]*?(?:[.!?](?= [\p{Lu}[])|(?=[\t\n])|$)/gu;

function sentencesOf(typed: string): Sentence[] {
  return [...plainText(typed).matchAll(SENTENCE)].map(({ 0: plain, index: start }) => {
    const bare = plain.replace(REFERENCE, (reference) => ' '.repeat(reference.length));
    const numbers = numbersIn(bare).map((number) => ({
      start: start + number.start,
      end: start + number.end,
      value: bare.slice(number.dashStart ?? number.start, number.end),
    }));
    const end = start + plain.length;
    return { start, end, text: typed.slice(start, end), key: bare.replace(/ +/g, ' ').trim(), numbers };
  });
}

const ownOf = (printed: Printed): Own => ({
  printed,
  sentences: printed.texts.flatMap(({ slot, text }) => sentencesOf(text).map((sentence) => ({ ...sentence, slot }))),
});

function indexOf<Item>(items: Item[], keysOf: (item: Item) => string[]): Map<string, Item[]> {
  const index = new Map<string, Item[]>();
  for (const item of items)
    for (const key of new Set(keysOf(item))) if (!index.get(key)?.push(item)) index.set(key, [item]);
  return index;
}

/** Dice's coefficient of the words. */
function similarity(a: Sentence, b: Sentence): number {
  const [first, second] = [a, b].map(({ key }) => new Set(key.match(/\p{L}+/gu))) as [Set<string>, Set<string>];
  const total = first.size + second.size;
  return total === 0 ? 1 : (2 * [...first].filter((word) => second.has(word)).length) / total;
}

/** Today's sentence for `old`, which is one of the slot's `earlier` sentences. */
function successorOf(old: Sentence, earlier: Sentence[], present: Sentence[]): Sentence | undefined {
  if (earlier.length === 1 && present.length === 1) return present[0];
  const kept = new Set(earlier.map(({ key }) => key));
  const distance = (sentence: Sentence) => Math.abs(present.indexOf(sentence) - earlier.indexOf(old));
  return (
    present.find(({ key }) => key === old.key) ??
    present
      .filter((sentence) => !kept.has(sentence.key) && similarity(old, sentence) >= LEAST_SIMILARITY)
      .sort((a, b) => similarity(old, b) - similarity(old, a) || distance(a) - distance(b))[0]
  );
}

/** The positions of the numbers that `now` does not have. A lost sentence counts only for its decimals. */
function changedPositions({ numbers }: Sentence, now?: Sentence): number[] {
  const isChanged = (value: string, at: number) => {
    if (!now) return value.includes('.');
    if (now.numbers.length === numbers.length) return now.numbers[at]!.value !== value;
    return !now.numbers.some((number) => number.value === value);
  };
  return numbers.flatMap(({ value }, at) => (isChanged(value, at) ? at : []));
}

const drawingOf = ({ drawn = '', uploaded }: Printed) => uploaded ?? String(plainText(drawn).match(/-?\d[\d.]*/g));

/** Finds the changed passages of one paragraph, table row or picture of her document. `next` may be its caption. */
export type OwnTextReader = (typed: string, next?: string) => OwnPassage[];

export function ownTextReader(before: Printed[], after: Printed[]): OwnTextReader {
  const [old, present] = [before.map(ownOf), after.map(ownOf)] as [Own[], Own[]];
  const bySlot = (owns: Own[]) =>
    indexOf(
      owns.flatMap(({ sentences }) => sentences),
      ({ slot }) => [slot],
    );
  const [oldSlots, presentSlots] = [bySlot(old), bySlot(present)];
  const drawings = new Map(after.map((printed) => [printed.texts[0]?.slot, printed]));
  const pictures = indexOf(before, ({ drawn, texts }) => (drawn === undefined ? [] : [texts[0]!.text]));
  const byKey = (owns: Own[]) => indexOf(owns, ({ sentences }) => sentences.map(({ key }) => key));
  const [oldKeys, presentKeys] = [byKey(old), byKey(present)];

  /** What shares the most text with hers, and how many characters that is. */
  function likeliest(hers: Sentence[], index: Map<string, Own[]>): [Own[], number] {
    const shared = new Map<Own, number>();
    for (const key of new Set(hers.map((sentence) => sentence.key)))
      for (const own of index.get(key) ?? []) shared.set(own, (shared.get(own) ?? 0) + key.length);
    // A whole row is ours however short it is.
    for (const [own, characters] of shared)
      if (
        hers.length > 1 &&
        own.sentences.length === hers.length &&
        own.sentences.every(({ key }, at) => key === hers[at]!.key)
      )
        shared.set(own, Math.max(characters, LEAST_SHARED_CHARACTERS));
    const most = [...shared.values()].reduce((a, b) => Math.max(a, b), LEAST_SHARED_CHARACTERS);
    return [[...shared].flatMap(([own, characters]) => (characters === most ? own : [])), most];
  }

  /** Plots of several analyses can have one alternative text, and then only the caption tells them apart. */
  function picturePassages(typed: string, next: string, alike: Printed[]): OwnPassage[] {
    const [printed] = alike.length === 1 ? alike : alike.filter(({ name }) => next.endsWith(name));
    const now = printed && drawings.get(printed.texts[0]!.slot);
    if (!printed || (now && drawingOf(now) === drawingOf(printed))) return [];
    const reprints = [{ name: printed.name, now: now && '' }];
    return [{ sentence: { start: 0, end: typed.length }, numbers: [], reprints }];
  }

  function textPassages(hers: Sentence[], { printed, sentences }: Own): OwnPassage[] {
    const unmet = [...sentences];
    // A whole row is compared by position, because a corrected cell may equal another's old number.
    const isWholeRow = printed.texts.length > 1 && hers.length === sentences.length;
    return hers.flatMap((sentence, position) => {
      const at = unmet.findIndex((each) => each.key === sentence.key && (!isWholeRow || each === sentences[position]));
      const [was] = at < 0 ? [] : unmet.splice(at, 1);
      if (!was || !presentSlots.has(was.slot)) return [];
      const now = successorOf(was, oldSlots.get(was.slot)!, presentSlots.get(was.slot)!);
      const numbers = changedPositions(was, now).map((position) => sentence.numbers[position]!);
      return numbers.length > 0 ? { sentence, numbers, reprints: [{ name: printed.name, now: now?.text }] } : [];
    });
  }

  /** Rows of one table can share long cells, so hers must also begin with that row's label. */
  function lostRowPassages([first, ...rest]: Sentence[], { printed, sentences }: Own): OwnPassage[] {
    const isHers = printed.texts.length > 1 && rest.length > 0 && first!.key === sentences[0]!.key;
    if (!isHers || printed.texts.some(({ slot }) => presentSlots.has(slot))) return [];
    return [{ sentence: first!, numbers: [], reprints: [{ name: printed.name }], isLostRow: true }];
  }

  return (typed, next = '') => {
    if (pictures.has(typed)) return picturePassages(typed, next, pictures.get(typed)!);
    const hers = sentencesOf(typed);
    const [owns, characters] = likeliest(hers, oldKeys);
    const [pasted, pastedCharacters] = likeliest(hers, presentKeys);
    const isSame = (own: Own) => pasted.some(({ printed }) => printed.texts[0]!.slot === own.printed.texts[0]!.slot);
    // What she has pasted from today's manuscript may be another analysis's text.
    const passages = owns
      .filter((own) => own.printed.drawn === undefined && (pastedCharacters <= characters || isSame(own)))
      .flatMap((own) => [
        ...(pastedCharacters < characters || pasted.length === 0 ? lostRowPassages(hers, own) : []),
        ...textPassages(hers, own),
      ]);
    return [...indexOf(passages, ({ sentence }) => [String(sentence.start)]).values()].map((same) => ({
      ...same[0]!,
      reprints: same.flatMap(({ reprints }) => reprints),
    }));
  };
}
