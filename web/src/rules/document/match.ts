// Finds the numbers of a document that have changed since it was written.
//
// Authors retype numbers, so nothing marks them as ours, and a single number can be anything. But an estimate with its
// two limits hardly ever matches by chance. So those are found first, and serve as anchors for the numbers near them.
//
// In "(RR 0.63, 95% CI 0.50 to 0.78; 12 trials)", the three decimals identify the analysis of deaths. "12" has the
// label "trials" and shares their bracket, so it is marked if that analysis had 12 studies, and now has 13. In
// "(RR 0.95, 95% CI 0.80 to 1.13; 12 trials)", the anchor is somebody else's, and so is the 12.
//
// A miss is better than a false comment.
import type { Span } from '../printed/tokens';
import { fixed } from '../rounding';
import {
  entriesOf,
  estimatesAt,
  isPlausible,
  matches,
  nearMisses,
  presentText,
  type Candidate,
  type Entries,
  type Estimate,
} from './estimates';
import { countsMeant, labelOf, loneLabelOf, OTHER_REVIEW, type Label } from './labels';
import type { OwnPassage, OwnTextReader } from './own-text';
import { distance, numbersIn, plainText, type Bracket, type TypedNumber } from './typed-numbers';
import { historiesOf, holdsNoEffect, loneNumberOf, type Count, type History, type Result, type Values } from './values';

export type Passage = Span & { paragraph: number; typed: string; sentence: Span };

export type Mark = Passage & {
  /** `reprinted` is the manuscript's own sentence or cell, and `redrawn` its picture. Their `now` is today's text. */
  state: 'moved' | 'nearMiss' | 'reprinted' | 'redrawn';
  /** Each of its numbers as she typed it, with its percent sign. */
  formats: string[];
  /** What the number is, such as "Studies". Empty for an estimate with its limits, and for a count of the flow. */
  label: string;
  /** The results or counts that it can be. `now` is rounded and turned as she typed it, "none" or "unchanged". */
  subjects: { id: string; name: string; now: string }[];
  /** Marks of one sentence about one estimate have the same. */
  mention: string;
  shift?: 'nowHoldsNoEffect' | 'noLongerHoldsNoEffect';
};

export type Findings = {
  marks: Mark[];
  /** Estimates that match no result. */
  unmatched: Passage[];
  /** The ids of the results and counts that the document has, whether old or new. */
  cited: Set<string>;
};

/** Without candidates, it is not ours. */
type Anchor = { estimate: Estimate; candidates: Candidate[]; isNearMiss?: boolean };
type Paragraph = { index: number; typed: string; text: string; anchors: Anchor[]; others: TypedNumber[] };

/** More anchors than this around one number are a table, in which no label is near. */
const MOST_ANCHORS = 20;
const MOST_SENTENCE_LENGTH = 2000;
/** Such a sentence counts something else than the result that is near. */
const OTHER_TOPIC = /risk of bias|exclu|ongoing|fund|earlier|previous|another|other /i;

/**
 * Her numbers may be one result's old ones and another's present ones, as when a main analysis comes to equal a
 * sensitivity analysis. Then both are named, unless the former is gone, as after it was made again with another id.
 */
function candidatesOf(old: Entries, current: Entries): Entries {
  const [oldRank, currentRank] = [old[0]?.rank ?? Infinity, current[0]?.rank ?? Infinity];
  if (oldRank !== currentRank) return oldRank < currentRank ? old : current;
  const remaining = old.filter(({ history }) => history.after);
  const named = new Set(remaining.map(({ history }) => history));
  return [...remaining, ...current.filter(({ history }) => !named.has(history))];
}

/** Without all the old results, a near miss may be exactly one that is missing, such as another model's total. */
type Lists = { before: Entries; after: Entries; isIncomplete?: boolean };

function anchorOf(estimates: Estimate[], { before, after, isIncomplete }: Lists): Anchor | undefined {
  for (const estimate of estimates) {
    const candidates = candidatesOf(matches(before, estimate), matches(after, estimate));
    if (candidates.length > 0) return { estimate, candidates };
  }
  const estimate = estimates.find(isPlausible) ?? estimates[0];
  if (!estimate) return undefined;
  const isRoundedOtherwise = [before, after].some((entries) => matches(entries, estimate, 1).length > 0);
  const near =
    isRoundedOtherwise || isIncomplete ? [] : [before, after].map((entries) => nearMisses(entries, estimate));
  const candidates = near.find((entries) => entries.length > 0);
  if (candidates) return { estimate, candidates, isNearMiss: true };
  return isPlausible(estimate) ? { estimate, candidates: [] } : undefined;
}

function readParagraph(typed: string, index: number, lists: Lists): Paragraph {
  const text = plainText(typed);
  const numbers = numbersIn(text);
  const anchors: Anchor[] = [];
  const used = new Set<TypedNumber>();
  for (let at = 0; at < numbers.length; at++) {
    const free = estimatesAt(numbers, at, text).filter((each) => !each.numbers.some((number) => used.has(number)));
    const anchor = anchorOf(free, lists);
    if (anchor) anchors.push(anchor);
    for (const number of anchor?.estimate.numbers ?? []) used.add(number);
  }
  return { index, typed, text, anchors, others: numbers.filter((number) => !used.has(number)) };
}

const passageOf = ({ index, typed }: Paragraph, { start, end }: Span, sentence: Span): Passage => ({
  paragraph: index,
  start,
  end,
  typed: typed.slice(start, end),
  sentence,
});

const formatOf = ({ typed }: Paragraph, { start, end, after }: TypedNumber) =>
  typed.slice(start, end) + (/^ ?%/.exec(after)?.[0] ?? '');

const mentionOf = ({ index }: Paragraph, { start }: Span) => `${index}:${start}`;

const isUnchanged = ({ now }: Mark['subjects'][number]) => now === 'unchanged';

function shiftOf({ before, after }: History<Result>): Mark['shift'] {
  const [was, is] = [before && holdsNoEffect(before), after && holdsNoEffect(after)];
  if (was === undefined || is === undefined || was === is) return undefined;
  return is ? 'nowHoldsNoEffect' : 'noLongerHoldsNoEffect';
}

function estimateMark(paragraph: Paragraph, { estimate, candidates, isNearMiss = false }: Anchor): Mark[] {
  const texts = candidates.map((candidate) => presentText(candidate, estimate, isNearMiss));
  if (texts.every((text) => text === undefined)) return [];
  const shifts = new Set(candidates.map(({ history }) => shiftOf(history)));
  return [
    {
      ...passageOf(paragraph, estimate, {
        ...estimate.numbers[0]!.sentence,
        end: estimate.numbers.at(-1)!.sentence.end,
      }),
      state: isNearMiss ? 'nearMiss' : 'moved',
      formats: estimate.numbers.map((number) => formatOf(paragraph, number)),
      label: '',
      subjects: candidates.map(({ history: { latest } }, at) => ({ ...latest, now: texts[at] ?? 'unchanged' })),
      mention: mentionOf(paragraph, estimate),
      shift: shifts.size === 1 && !isNearMiss ? [...shifts][0] : undefined,
    },
  ];
}

/** What the marks of estimates and labelled numbers have left of the manuscript's own text. */
function ownMarks(paragraph: Paragraph, passages: OwnPassage[], marks: Mark[]): Mark[] {
  const isMarked = ({ start }: Span) => marks.some((mark) => mark.start <= start && start < mark.end);
  return passages.flatMap(({ sentence, numbers, reprints, isLostRow }) => {
    const isWhole = numbers.length === 0;
    const place = isWhole ? (marks.length === 0 ? sentence : undefined) : numbers.find((each) => !isMarked(each));
    if (!place) return [];
    return {
      ...passageOf(paragraph, place, { start: sentence.start, end: sentence.end - 1 }),
      state: isWhole && !isLostRow ? 'redrawn' : 'reprinted',
      formats: [],
      label: '',
      subjects: reprints.map(({ name, now }) => ({ id: name, name, now: now ?? 'none' })),
      mention: mentionOf(paragraph, place),
    };
  });
}

/** The tests and risks whose old value is one of these changed numbers. Nothing else can cite them in a table. */
const citedByValue = ({ others }: Paragraph, passages: OwnPassage[], histories: History<Result>[]) =>
  others
    .filter(({ start }) => passages.some(({ numbers }) => numbers.some((number) => number.start === start)))
    .flatMap(({ size: value, decimals }) =>
      histories.filter(({ before }) => before && distance(loneNumberOf(before) ?? NaN, { value, decimals }) === 0),
    );

type Scopes = Map<Bracket | Span | undefined, Anchor[]>;

/** The anchors of each bracket and sentence. A prediction interval anchors nothing. */
function scopesOf({ anchors }: Paragraph): Scopes {
  const scopes: Scopes = new Map();
  for (const anchor of anchors.filter(({ estimate }) => estimate.numbers.length === 3)) {
    const [first, limit] = anchor.estimate.numbers as [TypedNumber, TypedNumber];
    for (const scope of new Set([
      first.bracket ?? first.sentence,
      limit.bracket ?? first.sentence,
      first.sentence,
      undefined,
    ]))
      if (scopes.has(scope)) scopes.get(scope)!.push(anchor);
      else scopes.set(scope, [anchor]);
  }
  return scopes;
}

const isOurs = ({ candidates, isNearMiss }: Anchor) => candidates.length > 0 && !isNearMiss;

const anchorsInBracket = ({ bracket }: TypedNumber, scopes: Scopes) =>
  bracket && (scopes.get(bracket) ?? (bracket.outer && scopes.get(bracket.outer)));

/** Undefined if the number belongs to an estimate that is not ours. */
function anchorsNear(number: TypedNumber, scopes: Scopes, words: string): Anchor[] | undefined {
  const inBracket = anchorsInBracket(number, scopes);
  const all = scopes.get(undefined) ?? [];
  // Somebody else's estimate says nothing about the sentences before it.
  const only = all.length === 1 && (isOurs(all[0]!) || all[0]!.estimate.start < number.start) ? all : [];
  const near = inBracket ?? scopes.get(number.sentence) ?? only;
  if (near.length > MOST_ANCHORS || !(inBracket ? near.some(isOurs) : near.every(isOurs))) return undefined;
  return !inBracket && OTHER_TOPIC.test(words) ? [] : near.filter(isOurs);
}

const unchanged = (histories: History<Result | Count>[]) =>
  histories.map(({ latest }) => ({ ...latest, now: 'unchanged' }));

function valueText(value: number, decimals: number, { isPositive }: Label): string {
  const text = fixed(value, decimals);
  return isPositive && Number(text) === 0 ? `below ${fixed(10 ** -decimals, decimals)}` : text;
}

/**
 * The result with the present value of her number, or nothing if it never had that number. It may be both an old count
 * and another present one, as when 12 studies of 13 become 11 of 12. Beside an old estimate, it is the old count.
 */
function subjectOf(
  number: TypedNumber,
  label: Label,
  history: History<Result>,
  isBesideOld: boolean,
): Mark['subjects'] {
  const { size, decimals, dashStart } = number;
  const { before, after, latest } = history;
  const typed = { value: label.isSigned && dashStart !== undefined ? -size : size, decimals };
  const isTyped = (value?: number) => value !== undefined && distance(value, typed) === 0;
  const at = before ? label.read(before).findIndex(isTyped) : -1;
  const present = after ? label.read(after) : [];
  const value = present[at];
  if (isBesideOld && at >= 0 ? isTyped(value) : present.some(isTyped)) return unchanged([history]);
  if (at < 0 || (after && value === undefined)) return [];
  return [{ ...latest, now: value === undefined ? 'none' : valueText(value, decimals, label) }];
}

/**
 * Each group has the candidates of one estimate, which are all named. Her number is up to date if it is so for a whole
 * group. Undefined if no result ever had it.
 */
function subjectsOf(groups: Mark['subjects'][]): Mark['subjects'] | undefined {
  const current = groups.filter((group) => group.every(isUnchanged)).flat();
  const subjects = current.length > 0 ? current : groups.flat();
  return subjects.length > 0 ? [...new Map(subjects.map((subject) => [subject.id, subject])).values()] : undefined;
}

const anchoredSubjects = (number: TypedNumber, label: Label, anchors: Anchor[]) =>
  subjectsOf(
    anchors.map(({ estimate, candidates }) =>
      candidates.flatMap((candidate) =>
        subjectOf(number, label, candidate.history, presentText(candidate, estimate, false) !== undefined),
      ),
    ),
  );

const citedSubjects = (number: TypedNumber, label: Label, histories: History<Result>[]) =>
  subjectsOf(histories.map((history) => subjectOf(number, label, history, false)));

const historiesIn = (anchors: Anchor[]) => [
  ...new Set(anchors.flatMap(({ candidates }) => candidates.map(({ history }) => history))),
];

type Known = { counts: History<Count>[]; results: History<Result>[]; lone: History<Result>[]; cited: Set<string> };

function flowSubjects(number: TypedNumber, words: string, { counts, cited }: Known): Mark['subjects'] | undefined {
  const same = counts.filter(({ before, after }) => before?.n === number.size || after?.n === number.size);
  const meant = same.length > 0 ? countsMeant(number, same, words) : [];
  for (const { latest } of meant) cited.add(latest.id);
  const current = meant.filter(({ after }) => after?.n === number.size);
  if (current.length > 0) return unchanged(current);
  return meant.length > 0
    ? meant.map(({ latest, after }) => ({ ...latest, now: String(after?.n ?? 'none') }))
    : undefined;
}

function numberMark(paragraph: Paragraph, number: TypedNumber, scopes: Scopes, known: Known): Mark[] {
  const { sentence } = number;
  if (sentence.end - sentence.start > MOST_SENTENCE_LENGTH) return [];
  const words = paragraph.text.slice(sentence.start, sentence.end);
  const anchors = anchorsNear(number, scopes, words);
  if (!anchors) return [];
  const lone = OTHER_REVIEW.test(words) ? undefined : loneLabelOf(number, anchors.length > 0);
  const ofLone = lone && citedSubjects(number, lone, known.lone);
  for (const { id } of ofLone ?? []) known.cited.add(id);
  const label = ofLone ? lone : labelOf(number);
  const anchored = ofLone ?? (label && anchoredSubjects(number, label, anchors));
  const counted = anchored ? undefined : flowSubjects(number, words, known);
  const mayBeCited = label?.needsNoAnchor && !scopes.has(sentence) && !OTHER_REVIEW.test(words);
  const subjects = anchored ?? counted ?? (mayBeCited ? citedSubjects(number, label, known.results) : undefined);
  if (!subjects) return [];
  const owner = anchors.find((anchor) => historiesIn([anchor]).some(({ latest }) => latest.id === subjects[0]!.id));
  const span = { start: (label?.isSigned ? number.dashStart : undefined) ?? number.start, end: number.end };
  return [
    {
      ...passageOf(paragraph, span, sentence),
      state: 'moved',
      formats: [formatOf(paragraph, number)],
      label: counted ? '' : label!.name,
      subjects,
      mention: mentionOf(paragraph, owner?.estimate.numbers[0]!.sentence === sentence ? owner.estimate : number),
    },
  ];
}

/**
 * A paragraph that gives the present count means something else by the old one, as in "Of the 15 included trials, 14
 * trials were randomised". A number in an estimate's bracket is that estimate's in any case.
 */
function staleNumberMarks(paragraph: Paragraph, known: Known): Mark[] {
  const scopes = scopesOf(paragraph);
  const found = paragraph.others.flatMap((number) =>
    numberMark(paragraph, number, scopes, known).map((mark) => ({ number, mark })),
  );
  const isCurrent = ({ subjects }: Mark) => subjects.every(isUnchanged);
  const keysOf = (mark: Mark) =>
    mark.subjects.filter((subject) => isCurrent(mark) || !isUnchanged(subject)).map(({ id }) => `${mark.label}:${id}`);
  const given = new Set(found.flatMap(({ mark }) => (isCurrent(mark) ? keysOf(mark) : [])));
  return found
    .filter(({ number, mark }) => anchorsInBracket(number, scopes) || !keysOf(mark).every((key) => given.has(key)))
    .flatMap(({ mark }) => (isCurrent(mark) ? [] : mark));
}

/** The marks are in reading order. `ownPassagesOf` finds the manuscript's own text in a paragraph. */
export function findStaleNumbers(
  paragraphs: string[],
  before: Values,
  after: Values,
  ownPassagesOf: OwnTextReader = () => [],
): Findings {
  const histories = historiesOf(before.results, after.results);
  const lists = {
    before: entriesOf(histories, 'before'),
    after: entriesOf(histories, 'after'),
    isIncomplete: before.isIncomplete,
  };
  const read = paragraphs.map((typed, index) => readParagraph(typed, index, lists));
  const results = historiesIn(read.flatMap(({ anchors }) => anchors.filter(isOurs)));
  const cited = new Set(results.map(({ latest }) => latest.id));
  const lone = histories.filter(({ latest }) => loneNumberOf(latest) !== undefined);
  const known = { counts: historiesOf(before.counts, after.counts), results, lone, cited };
  const marks = read.flatMap((paragraph) => {
    const stale = [
      ...paragraph.anchors.flatMap((anchor) => estimateMark(paragraph, anchor)),
      ...staleNumberMarks(paragraph, known),
    ];
    const passages = ownPassagesOf(paragraph.typed, paragraphs[paragraph.index + 1]);
    for (const { latest } of citedByValue(paragraph, passages, lone)) cited.add(latest.id);
    return [...stale, ...ownMarks(paragraph, passages, stale)].sort((a, b) => a.start - b.start);
  });
  const unmatched = read.flatMap((paragraph) =>
    paragraph.anchors
      .filter(({ candidates }) => candidates.length === 0)
      .map(({ estimate }) => passageOf(paragraph, estimate, estimate.numbers[0]!.sentence)),
  );
  return { marks, unmatched, cited };
}
