// What she is told about the marks, and about the changes that her document does not have.
import { fixed, significant } from '../rounding';
import { isSought } from './labels';
import type { Mark } from './match';
import { historiesOf, numbersOf, type Result, type Values } from './values';

/** One comment: the marks of one mention of a result. */
export type Mention = { marks: Mark[]; lines: string[] };

const MOST_NAMES = 8;
const SHIFTS = {
  nowHoldsNoEffect: 'The interval now includes no effect. Check the words around it.',
  noLongerHoldsNoEffect: 'The interval no longer includes no effect. Check the words around it.',
};

const withMinus = (numbers: string) => numbers.replace(/-(?=\d)/g, '−');

const percentSignOf = (format = '') => / ?%$/.exec(format)?.[0] ?? '';

/** A mark ends at its last digit, or at the word that is that number's sign. */
function closed(typed: string, lastFormat?: string): string {
  const open = /[([](?=[^)\]]*$)/.exec(typed)?.[0];
  const percent = /\d$/.test(typed) ? percentSignOf(lastFormat) : '';
  return typed.replace(/\s+/g, ' ') + percent + (open === '(' ? ')' : open ? ']' : '');
}

/** The numbers of `now` with the thousands separator, decimal point and percent sign of hers. */
function inHerFormat(now: string, formats: string[]): string {
  let at = 0;
  return now.replace(/(\d+)(?:\.(\d+))?|∞/g, (all, whole?: string, fraction?: string) => {
    const format = formats[at++] ?? '';
    if (!whole) return all;
    const separator = /\d([,'’\s])\d{3}/.exec(format)?.[1] ?? '';
    const decimals = fraction ? (format.includes('·') ? '·' : '.') + fraction : '';
    return whole.replace(/\B(?=(?:\d{3})+$)/g, separator) + decimals + percentSignOf(format);
  });
}

function namesOf(subjects: Mark['subjects']): string {
  const names = [...new Set(subjects.map(({ name }) => name))];
  return names.slice(0, MOST_NAMES).join('; or ') + (names.length > MOST_NAMES ? '; or others' : '');
}

function presentOf(now: string, formats: string[]): string {
  if (now === 'none') return 'is no longer in the review';
  return now === 'unchanged' ? 'has not changed' : `is now ${withMinus(inHerFormat(now, formats))}`;
}

function ownLines({ state, subjects }: Mark): string[] {
  if (state === 'redrawn')
    return subjects.every(({ now }) => now === 'none')
      ? ['The manuscript no longer has it, so you may have to delete it.']
      : ['It has changed. Ignore this if you have already replaced it.'];
  const presents = [...new Set(subjects.map(({ now }) => now))].slice(0, MOST_NAMES);
  return presents.map((now) =>
    now === 'none' ? 'The manuscript no longer says this.' : `The manuscript now has “${now.replace(/\.$/, '')}”.`,
  );
}

function linesOf({ state, label, typed, formats, subjects, shift }: Mark): string[] {
  const said = (now: string) => presentOf(now, formats);
  const presents = [...new Set(subjects.map(({ now }) => now))];
  const old = `${label && `${label}: `}${closed(typed, formats.at(-1))}`;
  if (state === 'nearMiss')
    return [`${old} matches no result. Do you mean this one? It ${presents.map(said).join(', or ')}.`];
  const each = (now: string) => `For ${namesOf(subjects.filter((one) => one.now === now))}, ${old} ${said(now)}.`;
  const changes = presents.length === 1 ? [`${old} ${said(presents[0]!)}.`] : presents.slice(0, MOST_NAMES).map(each);
  return shift ? [...changes, SHIFTS[shift]] : changes;
}

/** In reading order. All marks of a picture are one mention. */
export function mentionsOf(marks: Mark[], isPicture: (paragraph: number) => boolean): Mention[] {
  const groups = new Map<string | number, Mark[]>();
  for (const mark of marks) {
    const key = isPicture(mark.paragraph) ? mark.paragraph : mark.mention;
    if (groups.has(key)) groups.get(key)!.push(mark);
    else groups.set(key, [mark]);
  }
  return [...groups.values()].map((group) => ({
    marks: group,
    lines: [
      ...(isPicture(group[0]!.paragraph) ? ['Replace this figure.'] : []),
      ...group.flatMap((mark, at) => {
        const names = namesOf(mark.subjects);
        const lines = mark.state === 'reprinted' || mark.state === 'redrawn' ? ownLines(mark) : linesOf(mark);
        return [...(at > 0 && names === namesOf(group[at - 1]!.subjects) ? [] : [names]), ...lines];
      }),
    ],
  }));
}

export type Unfound = { name: string; was: string; now: string; isMain: boolean };

function resultText(result?: Result): string {
  if (!result) return 'None';
  const shown = (number: number) => (Math.abs(number) < 0.1 ? String(significant(number, 2)) : fixed(number, 2));
  if (result.kind === 'test') return `P = ${shown(Number(result.p))}`;
  const [estimate, ...limits] = numbersOf(result).filter(Number.isFinite).map(shown);
  const interval = limits.length === 2 ? ` (${limits.join(' to ')})` : '';
  return withMinus(`${estimate}${result.per ? ` per ${result.per}` : ''}${interval}`);
}

/** The results and counts that have changed, and that the document does not cite. */
export function unfoundChanges(before: Values, after: Values, cited: Set<string>): Unfound[] {
  const results = historiesOf(before.results, after.results).map(({ latest, ...times }) => ({
    ...latest,
    was: resultText(times.before),
    now: resultText(times.after),
    isMain: latest.main ?? false,
  }));
  const counts = historiesOf(before.counts, after.counts).map(({ latest, ...times }) => ({
    ...latest,
    was: String(times.before?.n ?? 'None'),
    now: String(times.after?.n ?? 'None'),
    isMain: isSought(latest),
  }));
  return [...results, ...counts].filter(({ id, was, now }) => was !== now && !cited.has(id));
}
