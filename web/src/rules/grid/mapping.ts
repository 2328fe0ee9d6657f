// What each row and column of a grid means, and a proposal for it. Where the headings leave doubt, it is left empty. Pure.
import { suggestsControl } from '../control-name';
import { foldName } from '../folding';
import type { Format } from '../outcome-table';
import { matchTime, timeIn } from '../printed/times';
import { isPlaceholder, shapeOf, SIZE, type Cell, type Grid } from './grid';
import {
  sameName,
  similarNames,
  timeKey,
  timeOfCaption,
  wordingOf,
  type Kind,
  type Statistic,
  type Wording,
} from './wording';

export const FACETS = ['outcome', 'arm', 'time'] as const;
export type Facet = (typeof FACETS)[number];
export type Side = 'rows' | 'columns';
/** Where a facet varies. `table` says that it is the same for all cells. */
export type Axis = Side | 'table';

/** The meaning of a row, a column or the whole table. A facet counts only on its axis. */
export type Meaning = Record<Facet, string> & {
  /** The names in the headings, which the reviewer may replace with the form's. */
  printed: Record<Facet, string>;
  isTaken: boolean;
  kind: Kind;
  statistic: Statistic;
  /** The reviewer's choice for the outcome. */
  format?: Format;
  /** The heading that has “n = 52”. */
  size?: Cell;
};

export type Mapping = { axes: Record<Facet, Axis>; rows: Meaning[]; columns: Meaning[]; table: Meaning };

/** What the form has so far. `outcomes` include those of the review's list. */
export type Known = { arms: string[]; outcomes: string[]; times: string[]; hasList: boolean };

type Wordings = Record<Side, Wording[]>;

const ARM_WORD = /\b(?:group|arm|intervention|experimental)\b/i;
const TOTAL = /^(?:all|total|overall|whole|combined|both)\b/i;
const MAX_ARM_WORDS = 4;

const distinct = <T>(values: (T | undefined)[]): T[] => [...new Set(values)].flatMap((value) => (value ? [value] : []));
export const cellsOf = (grid: Grid, side: Side, at: number): Cell[] =>
  (side === 'rows' ? grid.cells[at]! : grid.cells.map((row) => row[at])).flatMap((cell) =>
    cell && !isPlaceholder(cell.text) ? [cell] : [],
  );

export const sizeIn = ({ text }: Cell): number => Number(SIZE.exec(text)![1]!.replace(/\D/g, ''));

/** The cells and the neighbours settle what “n”, “Total” and a missing heading mean. */
function wordingsOf(grid: Grid, side: Side, { arms, outcomes }: Known): Wording[] {
  const wordings = grid[side].map((track) => wordingOf(track, side === 'rows', [...arms, ...outcomes]));
  const innermost = (at: number) => grid[side][at]?.headings.at(-1)?.text ?? '';
  for (const [at, wording] of wordings.entries()) {
    const cells = cellsOf(grid, side, at);
    // These two are names, unless their neighbours show otherwise.
    const isMean = innermost(at) === 'M' && ['sd', 'se'].includes(wordings[at + 1]?.statistic ?? '');
    const isNumber = innermost(at) === 'No' && !grid[side].some((_, other) => /^yes$/i.test(innermost(other)));
    if (isMean || isNumber) wording.names.pop();
    if (isNumber) wording.statistic = 'participants';
    const isCounted = cells.every(({ text }) => shapeOf(text) === 'single' && !/\d[.·]\d/.test(text));
    if (cells.every(({ text }) => /^(?:p ?[=<>\ufffd]|[<>≤] ?0?[.·]\d)/i.test(text))) wording.statistic = 'other';
    else if (wording.statistic === 'participants' && !isCounted) {
      wording.statistic = 'result';
      if (TOTAL.test(innermost(at))) wording.names.push(innermost(at));
    } else if (wording.statistic === 'participants' && /^(?:\(?%\)?|N|Total)$/.test(innermost(at + 1)))
      wording.statistic =
        innermost(at) === innermost(at + 1) || /^total/i.test(innermost(at)) ? 'participants' : 'result';
    else if (wording.statistic === 'sd' && cells.every(({ text }) => shapeOf(text) !== 'single'))
      wording.statistic = 'result';
    // B is a regression's coefficient, unless there is a group A.
    if (String(wording.names) === 'B' && !arms.includes('B') && !wordings.some(({ names }) => names.includes('A')))
      Object.assign(wording, { names: [], kind: 'estimate' });
    // “95% CI” or “SD” without a heading above belongs to the result before it.
    const isPart = !['result', 'participants', 'other'].includes(wording.statistic);
    const owner = wordings
      .slice(0, at)
      .reverse()
      .find(({ statistic }) => statistic === 'result');
    if (
      owner &&
      isPart &&
      !wording.time &&
      wording.kind === 'final' &&
      wording.names.every((name) => owner.names.includes(name))
    )
      Object.assign(wording, { names: owner.names, time: owner.time, kind: owner.kind, size: owner.size });
  }
  return wordings;
}

/** How strongly a name looks like an arm's. */
const armScore = (name: string, { arms }: Known) =>
  sameName(name, arms)
    ? 3
    : Number(name.split(' ').length <= MAX_ARM_WORDS && (suggestsControl(name) || ARM_WORD.test(name)));

function axesOf(grid: Grid, wordings: Wordings, known: Known): Mapping['axes'] {
  const used = (side: Side) => wordings[side].filter(({ statistic }) => statistic !== 'other');
  const depth = (side: Side) => Math.max(0, ...used(side).map(({ names }) => names.length));
  const score = (side: Side) =>
    Math.max(0, ...used(side).flatMap(({ names }) => names.map((name) => armScore(name, known)))) +
    Number(used(side).some(({ size, names }) => size && names[0])) -
    Number(used(side).some(({ names }) => names.some((name) => sameName(name, known.outcomes))));
  const byRows = score('rows') + Number(/(?<!age )\b(?:group|arm|treatment|intervention)s?\b/i.test(grid.corner));
  const innermost = used('rows').flatMap(({ names }) => (names[1] ? names.at(-1)! : []));
  // Without names above the columns, the labels that repeat under each outcome can only be its arms.
  const repeats =
    depth('columns') === 0 && distinct(innermost).length > 1 && 2 * distinct(innermost).length <= innermost.length;
  const hasColumns = depth('columns') > 0 && score('columns') >= 0;
  const arm = repeats || byRows > Math.max(score('columns'), 0) ? 'rows' : hasColumns ? 'columns' : 'table';
  const sides: Side[] = ['rows', 'columns'];
  const outcome =
    sides.find((side) => side !== arm && depth(side) > 0) ?? sides.find((side) => depth(side) > 1) ?? 'table';
  const times = (side: Side) => distinct(used(side).map(({ time }) => time)).length;
  const time = times('rows') > times('columns') ? 'rows' : times('columns') > 0 ? 'columns' : 'table';
  return { outcome, arm, time };
}

/** Where one side has both, the arm is the innermost name unless the outermost looks more like one. */
function namesFor(facet: 'outcome' | 'arm', wordings: Wording[], axes: Mapping['axes'], known: Known): string[][] {
  const all = wordings.map(({ names }) => names);
  if (axes.outcome !== axes.arm) return all;
  const score = (at: number) => Math.max(...all.map((names) => (names[1] ? armScore(names.at(at)!, known) : 0)));
  const isOutermost = score(0) > score(-1);
  if (facet === 'arm') return all.map((names) => (isOutermost ? names.slice(0, 1) : names.slice(-1)));
  return all.map((names) => (isOutermost ? names.slice(1) : names.slice(0, -1)));
}

/** Each name of the form goes to one printed name at most. */
function matched(printed: string[], known: string[], allowsSimilar: boolean): Map<string, string> {
  const matches = new Map<string, string>();
  const claim = (find: (name: string, free: string[]) => string[]) => {
    const free = known.filter((name) => ![...matches.values()].includes(name));
    const open = distinct(printed).filter((name) => !matches.has(name));
    const found = open.map((name) => find(name, free));
    for (const [at, [name, other]] of found.entries())
      if (name && !other && found.filter((names) => names.includes(name)).length === 1) matches.set(open[at]!, name);
  };
  claim((name, free) => free.filter((each) => foldName(each) === foldName(name)));
  claim((name, free) => distinct([sameName(name, free)]));
  if (allowsSimilar) claim(similarNames);
  return matches;
}

/** A heading above all arms names none. An arm that the form lacks is proposed only if the table has all of the form's. */
function armsOf(paths: string[][], wordings: Wording[], known: Known) {
  const named = paths.filter((names) => names[0]);
  const isCommon = (name: string) => named.every((names) => names.includes(name) && names.length > 1);
  const printed = paths.map((names) => names.filter((name) => !isCommon(name) || name === names.at(-1)).join(' '));
  const sizes = new Map(wordings.flatMap(({ size }, at) => (size && printed[at] ? [[printed[at], sizeIn(size)]] : [])));
  const sum = [...sizes.values()].reduce((a, b) => a + b, 0);
  const isTotal = printed.map(
    (name) =>
      distinct(printed).length > 1 &&
      !sameName(name, known.arms) &&
      (TOTAL.test(name) || (sizes.size > 2 && 2 * sizes.get(name)! === sum)),
  );
  const matches = matched(
    printed.filter((_, at) => !isTotal[at] && wordings[at]!.kind !== 'estimate'),
    known.arms,
    true,
  );
  const isOpen = (at: number) => matches.size < known.arms.length && wordings[at]!.kind !== 'estimate';
  return { arms: printed.map((name, at) => matches.get(name) ?? (isOpen(at) ? '' : name)), printed, isTotal };
}

/** A label takes its sub-headings into its name until it differs from the others. */
function outcomesOf(paths: string[][], known: Known) {
  const nameOf = (names: string[]) => {
    const ending = (path: string[], length: number) => path.slice(-length).join(', ');
    const isEnough = (length: number) =>
      /\p{L}{2}/u.test(ending(names, length).replace(/\b(?:to|years?|yes|no)\b/gi, '')) &&
      paths.every((other) => other.join() === names.join() || ending(other, length) !== ending(names, length));
    return ending(names, names.map((_, at) => at + 1).find(isEnough) ?? names.length);
  };
  const printed = paths.map(nameOf);
  const matches = matched(printed, known.outcomes, false);
  const sole = distinct(printed).length === 1 ? distinct(printed)[0]! : '';
  return {
    outcomes: printed.map((name) => matches.get(name || sole) ?? (name || sole)),
    printed,
    isKnown: printed.map((name) => matches.has(name || sole)),
  };
}

/** The form's name for a printed time point: the same one, or one that it fits and none of the `others` does. */
function knownTime(time: string, { times }: Known, others: string[] = []): string {
  const fitOf = (each: string) => {
    const printed = timeIn(each);
    return times.find((name) => timeKey(name) === timeKey(each)) ?? (printed && matchTime(printed, times));
  };
  const fit = fitOf(time);
  const isShared = others.some((other) => timeKey(other) !== timeKey(time) && fitOf(other) === fit);
  return fit && (timeKey(fit) === timeKey(time) || !isShared) ? fit : time;
}

/** A change or a comparison without a time point of its own is at the only one after baseline. */
function timesOf(wordings: Wording[], known: Known): string[] {
  const all = distinct(wordings.map(({ time }) => time));
  const later = all.filter((time) => timeIn(time)?.kind !== 'baseline');
  return wordings.map(({ time, kind }) => {
    const own = time ?? (kind !== 'final' && later.length === 1 ? later[0] : undefined);
    return own ? knownTime(own, known, all) : '';
  });
}

function meaningsOf(side: Side, wordings: Wording[], axes: Mapping['axes'], known: Known): Meaning[] {
  const { arms, printed: printedArms, isTotal } = armsOf(namesFor('arm', wordings, axes, known), wordings, known);
  const paths = namesFor('outcome', wordings, axes, known);
  // A time point that is not on this side stays in the name, which would otherwise be lost or repeated.
  const named = paths.map((names, at) => (axes.time === side ? names : distinct([...names, wordings[at]!.time])));
  const { outcomes, printed: printedOutcomes, isKnown } = outcomesOf(named, known);
  const times = timesOf(wordings, known);
  const results = wordings.map((wording, at) => ({ ...wording, at })).filter(({ statistic }) => statistic === 'result');
  /** Two kinds of one outcome would count its participants twice, so the first that the table has is proposed. */
  const kindFor = (at: number) =>
    (['final', 'change', 'estimate'] as const).find((kind) =>
      results.some((other) => other.kind === kind && (axes.outcome !== side || outcomes[other.at] === outcomes[at])),
    );
  const isOfOneArm = ({ spans }: Cell) =>
    distinct(printedArms.filter((_, at) => wordings[at]!.size?.spans[0]!.start === spans[0]!.start)).length < 2;
  const isWanted = (at: number) =>
    axes.outcome !== side ||
    isKnown[at]! ||
    !outcomes[at] ||
    (!known.hasList && !isKnown.includes(true)) ||
    distinct(outcomes).length === 1;
  return wordings.map(({ kind, statistic, size, time = '' }, at) => ({
    printed: { outcome: printedOutcomes[at]!, arm: printedArms[at]!, time },
    outcome: outcomes[at]!,
    arm: arms[at]!,
    time: times[at]!,
    kind,
    statistic: statistic === 'other' ? 'result' : statistic,
    size: size && isOfOneArm(size) ? size : undefined,
    isTaken:
      statistic !== 'other' &&
      !(axes.arm === side && isTotal[at]) &&
      isWanted(at) &&
      (kind === (kindFor(at) ?? kind) || (statistic === 'participants' && kind === 'final')),
  }));
}

const captionOf = ({ notes }: Grid) =>
  /^\W*Tab\w*\.? ?\w+[.:]?\s[^]*?(?=\.\s|$(?![^]))/im.exec(notes)?.[0].replace(/\s+/g, ' ').slice(0, 200) ?? '';

/** `chosen` has the axes that the reviewer has corrected. */
export function propose(grid: Grid, known: Known, chosen: Partial<Mapping['axes']> = {}): Mapping {
  const wordings = { rows: wordingsOf(grid, 'rows', known), columns: wordingsOf(grid, 'columns', known) };
  const axes = { ...axesOf(grid, wordings, known), ...chosen };
  const caption = captionOf(grid);
  const isAllFinal = [...wordings.rows, ...wordings.columns].every(
    ({ kind, time }) => kind !== 'change' && timeKey(time ?? '') !== 'baseline',
  );
  if (isAllFinal && /^\W*\w+\.? \w+\W+(?:\w+ )?changes? (?:from baseline|in)\b/i.test(caption))
    for (const column of wordings.columns) if (column.kind === 'final') column.kind = 'change';
  const [outcome = '', other] = similarNames(`${caption} ${grid.corner}`, known.outcomes);
  const time = timeOfCaption(caption);
  return {
    axes,
    rows: meaningsOf('rows', wordings.rows, axes, known),
    columns: meaningsOf('columns', wordings.columns, axes, known),
    table: {
      printed: { outcome: '', arm: '', time: time ?? '' },
      outcome: other ? '' : outcome,
      arm: '',
      time: time ? knownTime(time, known) : '',
      isTaken: true,
      kind: 'final',
      statistic: 'result',
    },
  };
}
