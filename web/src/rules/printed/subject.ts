// What a printed result is about, by its headings or its sentence: its arm, its time and its outcome. Pure.
import { armNamedBy, namesIn, ownHeadings, wordsOf } from './arms';
import { quoted } from './doubt';
import type { Headings, Paper } from './excerpt';
import { timeIn, timesIn, withoutTimes, type PrintedTime } from './times';
import type { Span } from './tokens';

/** The names that the form has. */
export type Names = { arms: string[]; outcome?: string; outcomes: string[] };

export type Subject = {
  headings: Headings;
  /** The label of its row, and those above that complete it. In a sentence, the words that may name its arm. */
  labels: string[];
  arm?: string;
  time?: PrintedTime;
};

/** In characters. */
const MAX_CLAUSE = 80;

const FILLER =
  / (?:n|no|mean|median|sd|se|sem|iqr|ci|range|total|group|arm|at|from|to|of|in|value|score|visit|\d+)(?= )/g;

const escaped = (name: string) => name.replace(/[^\p{L}\d]+/gu, '[^\\p{L}\\d]+');
/** The arm “Drug for 6 weeks” and the outcome “24-hour pain” name no time point. */
const without = (text: string, names: string[]) =>
  names
    .filter((name) => /\p{L}/u.test(name))
    .reduce((rest, name) => rest.replace(new RegExp(`(?<!\\p{L})${escaped(name)}(?!\\p{L})`, 'giu'), ' '), text);

/** What a label says beside an arm, a time and a statistic. */
export const topicOf = (label: string, arms: string[]): string =>
  wordsOf(withoutTimes(without(label, arms)))
    .replace(FILLER, '')
    .trim();

/** “Week 12” needs the nearest label above that names a topic. The nearest section counts for every row. */
function labelsOf({ row, rowsAbove = [] }: Headings, arms: string[]): string[] {
  const section = rowsAbove.find(({ isSection }) => isSection);
  const labels = [row];
  for (const above of rowsAbove)
    if (above === section || !labels.some((label) => topicOf(label, arms))) labels.push(above.label);
  return labels;
}

const SUBGROUP =
  /^(?:(?:wo)?men|(?:fe)?males?|boys|girls|(?:patients|participants|subjects) (?:with|without|aged)\b.*|aged?,? ?[<>≤≥] ?\d.*|subgroups?\b.*)$/i;

/** The label that restricts a result to some participants. A count beside “Men” counts the men of the whole arm. */
export function subgroupOf({ row, rowsAbove = [] }: Headings, isCount: boolean): string | undefined {
  const section = rowsAbove.find(({ isSection }) => isSection)?.label ?? '';
  return [section, ...(isCount ? [] : [row])]
    .map((label) => label.replace(/\(n ?[=\ufffd].*|:$/i, '').trim())
    .find((label) => SUBGROUP.test(label));
}

/** A label with a topic has its time at an end, as “Pain at 4 weeks” has. “Pain after walking” has none. */
function timeOfLabel(label: string, arms: string[]): PrintedTime | undefined {
  const time = timeIn(label);
  if (!time || !topicOf(label, arms)) return time;
  const isStated =
    /(?:\b(?:at|after|by|to)|[,(:]) ?$/i.test(label.split(time.words)[0]!) || /^\p{L}+ ?\d/u.test(time.words);
  return time.kind === 'change' || /base-?line/i.test(time.words) || (time.days && isStated) ? time : undefined;
}

function timeInTable(headings: Headings, labels: string[], { arms, outcome = '' }: Names): PrintedTime | undefined {
  const bare = (text: string) => without(text, [...arms, outcome]);
  const [own, ...above] = labels.map((label) => timeOfLabel(bare(label), arms));
  const found = [...headings.column.map((text) => timeIn(bare(text))), own, ...above].filter(
    (time) => time !== undefined,
  );
  // A heading may wrap, as in “Change at” and “12 weeks”.
  const nearest = found[0]?.days === undefined ? timeIn(found.map(({ words }) => words).join(' ')) : undefined;
  const caption = timeIn(bare(headings.caption ?? ''));
  return nearest ?? found[0] ?? (caption?.days === undefined ? undefined : caption);
}

/** In “5.1 at baseline and 3.2 at 12 weeks”, each has its own. Elsewhere the sentence must name only one. */
function timeInSentence(sentence: string, following: string, { arms, outcome = '' }: Names): PrintedTime | undefined {
  const bare = (text: string) => without(text, [...arms, outcome]);
  const stated = (text: string) =>
    [...bare(text).matchAll(/\b(?:at|after|by)\s+(?:the\s+)?[^\s,;]+(?:\s+[^\s,;]+)?/gi)].flatMap(([words]) =>
      timesIn(words.replace(/^\S+/, '')).slice(0, 1),
    );
  const all = stated(sentence);
  const hasOthers = timesIn(bare(sentence)).some(({ days }) => days !== undefined && days !== all[0]?.days);
  return (
    stated(/^.*?(?=[,;]|\.\s|\s(?:and|to|vs|versus)\s|$)/s.exec(following)![0])[0] ?? (hasOthers ? undefined : all[0])
  );
}

/** The words of a sentence that may name a result's arm: “Drug (n = 40)”, or “3.2 with the drug”. */
function clauseOf(before: string, following: string): string {
  const sized = /([^\t\n(),;]*)[(,]\s*n ?[=\ufffd] ?$/i.exec(before);
  const after = /^[^,;.]*?\b((?:in|with|for)\s[^,;.(]*?)(?=\b(?:and|vs|versus)\b|[,;.(]|$)/.exec(following);
  return ((sized ?? after)?.[1] ?? '').trim();
}

/** In the order in which the sentence names them. */
function armsInSentence(sentence: string, arms: string[]): string[] {
  const placeOf = (arm: string) => wordsOf(sentence).indexOf(wordsOf(arm));
  return namesIn(sentence, arms).sort((a, b) => placeOf(a) - placeOf(b));
}

function armInTable(headings: Headings, labels: string[], arms: string[]): string | undefined {
  const columns = ownHeadings(headings);
  // The outcome “Pain control” is not the arm “Control”, but “0–3” may be the arm “0–3 goals”.
  const armLabels = labels.filter(
    (label, at) =>
      !topicOf(label, arms) ||
      arms.some((arm) => wordsOf(label).startsWith(wordsOf(arm))) ||
      (at === 0 && namesIn(label, arms).length === 0),
  );
  return [[...columns].reverse().join(' '), ...columns, ...armLabels]
    .map((text) => armNamedBy(text, arms))
    .find(Boolean);
}

/** `results` are in the order of printing. */
export function subjectsOf(paper: Paper, text: string, results: Span[], names: Names): Subject[] {
  const { arms } = names;
  return results.map((result, index) => {
    const headings = paper.headingsAt(result);
    if (headings.table) {
      const labels = labelsOf(headings, arms);
      return { headings, labels, arm: armInTable(headings, labels, arms), time: timeInTable(headings, labels, names) };
    }
    const following = text.slice(result.end, results[index + 1]?.start ?? result.end + MAX_CLAUSE);
    const time = timeInSentence(headings.row, following, names);
    if (/\brespectively\b/.test(headings.row)) {
      const listed = armsInSentence(headings.row, arms);
      return {
        headings,
        labels: [],
        time,
        arm: listed.length === results.length && listed[1] ? listed[index] : undefined,
      };
    }
    const clause = clauseOf(text.slice(Math.max(result.start - MAX_CLAUSE, 0), result.start), following);
    const [arm, other] = namesIn(clause, arms);
    return { headings, labels: [clause], time, arm: other ? undefined : arm };
  });
}

/** A doubt, if the paper names another of the form's outcomes here, or this one in another row. */
export function outcomeDoubt({ headings, labels }: Subject, { arms, outcome, outcomes }: Names): string | undefined {
  if (!outcome) return undefined;
  const singular = (text: string) => text.replace(/(?<=\p{L}{3})s\b/giu, '');
  const short = (name: string) => singular(name.replace(/(?<=.)\s*[(,].*/, ''));
  const named = (text: string) => namesIn(singular(text), [...new Set([outcome, ...outcomes].map(short))]);
  const texts = headings.table ? [...labels, ...headings.column, headings.caption ?? ''] : [headings.row];
  const nearest = texts.map(named).find(({ length }) => length > 0);
  if (nearest?.includes(short(outcome))) return undefined;
  const other = outcomes.find((name) => nearest?.includes(short(name)));
  if (other) return `The paper seems to give this for ${quoted(other)}. Check that it is ${quoted(outcome)}.`;
  const label = labels.find((each) => topicOf(each, arms));
  const isElsewhere = headings.table
    ?.split('\n')
    .some((line) => line.includes('\t') && named(line.split('\t')[0]!).includes(short(outcome)));
  const isSection = headings.rowsAbove?.some((above) => above.isSection && named(above.label).includes(short(outcome)));
  return label && (isElsewhere || isSection)
    ? `This is from the row ${quoted(label)}, and the table has another for ${quoted(outcome)}. Check the outcome.`
    : undefined;
}
