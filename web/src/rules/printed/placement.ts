// Which row of an outcome's table each selected result belongs in. Pure.
//
// The paper's headings decide. Where they leave several results in doubt, the user is asked before anything is filled in.
import { areInOrder, isOfAnotherArm, ownHeadings } from './arms';
import { ask, quoted, Refusal, type Replies } from './doubt';
import type { Paper } from './excerpt';
import { outcomeDoubt, subjectsOf, topicOf, type Names, type Subject } from './subject';
import { contradicts, matchTime, withoutTimes } from './times';
import type { Span } from './tokens';

/** What a row of an outcome's table stands for. A `time` is empty if the outcome has none. */
export type RowNames = { arm?: string; time?: string; subgroup?: string; outcome?: string; allOutcomes?: string[] };
/** The first is the cursor's. Only a heading can lead to a row that `isAbove` it. */
export type NamedRow = RowNames & { label: string; allArms?: string[]; isAbove?: boolean };
/** A result without a `row` is left out. */
export type Placement = { row?: number; doubts: string[] };

type Selection = { text: string; paper: Paper; rows: NamedRow[]; replies: Replies };
type Result = Subject & { printed: string; doubts: string[] };
/** `null` leaves the result out. */
type Choice = string | undefined | null;

const LEAVE_OUT = { id: '[none]', label: 'None, leave it out' };

const distinct = <T>(items: T[]): T[] => [...new Set(items)];
const timeLabel = (time?: string) => time || 'Not specified';
const rowLabel = ({ time, arm, label }: NamedRow) => [time, arm].filter(Boolean).join(', ') || label;

const namesOf = ([here]: NamedRow[]): Names => ({
  arms: here!.allArms ?? [],
  outcome: here!.outcome,
  outcomes: here!.allOutcomes ?? [],
});

/** The headings and labels of `result` that not all `results` have. */
function ownWords(result: Result, results: Result[], tidy = (text: string) => text): string {
  const partsOf = ({ headings, labels }: Result) =>
    [...labels.slice(0, 1), ...ownHeadings(headings).reverse()].map((text) => tidy(text).trim());
  return partsOf(result)
    .filter((part) => /[\p{L}\d]/u.test(part) && !results.every((other) => partsOf(other).includes(part)))
    .join(' ');
}

function askWhich({ replies }: Selection, what: string, heading: string, scope: string, names: string[]): Choice {
  const reply = ask(replies, {
    id: `${what} ${scope} ${heading} ${JSON.stringify([...names].sort())}`,
    text: `Which ${what} is ${quoted(heading)}?`,
    choices: [...names.map((name) => ({ id: `=${name}`, label: timeLabel(name) })), LEAVE_OUT],
    isRemembered: true,
  });
  return reply === LEAVE_OUT.id ? null : reply.slice(1);
}

/** For results that the paper gives for one time: the cursor's, unless the paper contradicts it. */
function commonTime(selection: Selection, results: Result[], times: string[]): Choice {
  const own = selection.rows[0]!.time!;
  const printed = results.find(({ time }) => time)?.time;
  if (!printed) return own;
  const match = matchTime(printed, times);
  const isClearer =
    match !== undefined &&
    match !== own &&
    matchTime(printed, [own, match]) === match &&
    (printed.days !== undefined || printed.kind === 'change');
  if (!contradicts(printed, own) && !isClearer) return own;
  const others = match === undefined ? times.filter((time) => !contradicts(printed, time)) : [match];
  if (others.length === 0) {
    for (const { doubts } of results)
      doubts.push(
        `The paper gives this for ${quoted(printed.words)}, and the row is ${quoted(own)}. Check the time point.`,
      );
    return own;
  }
  return ask(selection.replies, {
    id: 'time',
    text: `The paper gives this for ${quoted(printed.words)}, and the cursor is in ${quoted(timeLabel(own))}. Which time point is it?`,
    choices: [...others, own].map((time) => ({ id: `=${time}`, label: timeLabel(time) })),
  }).slice(1);
}

function timesOf(selection: Selection, results: Result[], times: string[]): Choice[] {
  const keyOf = ({ time }: Result) => time && `${time.kind} ${time.days}`;
  if (selection.rows[0]!.time === undefined) return results.map(() => undefined);
  // One time may span all arms, and stand over only some of them.
  const areArms = distinct(results.flatMap(({ arm }) => arm ?? [])).length === results.length;
  if (distinct(results.map(keyOf).filter((key) => key ?? !areArms)).length <= 1)
    return Array<Choice>(results.length).fill(commonTime(selection, results, times));
  const matches = results.map(({ time }) => time && matchTime(time, times));
  return results.map((result, at) => {
    // “After” and “Change” both fit “12 weeks”, and only one of them can have it.
    const isShared = results.some((other, index) => matches[index] === matches[at] && keyOf(other) !== keyOf(result));
    if (matches[at] !== undefined && !isShared) return matches[at];
    const heading = result.time?.words ?? (result.headings.column[0] || result.printed);
    return askWhich(selection, 'time point', heading, result.headings.scope, times);
  });
}

/** For the results of one time. Undefined if nothing tells them apart. `arms` are the cursor's and those below it. */
function armsOf(selection: Selection, results: Result[], arms: string[], isWhole: boolean): Choice[] | undefined {
  const { allArms = arms } = selection.rows[0]!;
  const named = results.map(({ arm }) => arm);
  if (!named.includes(undefined) && distinct(named).length === named.length) return named;
  if (results.length === 1) return [arms[0]];
  const headings = results.map((result) => ownWords(result, results, withoutTimes));
  if (isWhole && areInOrder(named, headings, arms)) return arms.slice(0, results.length);
  const claimed = named.filter((arm) => arm !== undefined);
  if (distinct(claimed).length < claimed.length || distinct(headings).length < headings.length || headings.includes(''))
    return undefined;
  return named.map((arm, at) => arm ?? askWhich(selection, 'arm', headings[at]!, '', allArms));
}

/** Offers the orders that the headings allow: time by time, as the form's rows go, or arm by arm. */
function askOrder(selection: Selection, results: Result[], times: Choice[], hasTimes: boolean): number[] {
  const { rows, replies } = selection;
  const block = [...rows.keys()].filter((row) => rows[row]!.subgroup === rows[0]!.subgroup && !rows[row]!.isAbove);
  const [allTimes, arms] = [
    distinct(block.map((row) => rows[row]!.time)),
    distinct(block.map((row) => rows[row]!.arm)),
  ];
  function follow(order: number[]): number[] {
    const free = [...order];
    return results.flatMap(({ arm }, at) => {
      const found = free.findIndex(
        (row) => (!arm || rows[row]!.arm === arm) && (!hasTimes || rows[row]!.time === times[at]),
      );
      return found < 0 ? [] : free.splice(found, 1);
    });
  }
  const reached = block.filter(
    (row) => hasTimes || allTimes.indexOf(rows[row]!.time) < Math.ceil(results.length / arms.length),
  );
  const byArm = (order: typeof arms) => order.flatMap((arm) => reached.filter((row) => rows[row]!.arm === arm));
  const reversed = [...arms].reverse();
  const byTimeReversed = allTimes.flatMap((time) => byArm(reversed).filter((row) => rows[row]!.time === time));
  const orders = distinct(
    [block, byArm(arms), byTimeReversed, byArm(reversed)]
      .map(follow)
      .filter(({ length }) => length === results.length)
      .map(String),
  );
  if (orders.length === 0)
    throw new Refusal(`These ${results.length} results do not fit the rows from here. Select fewer.`);
  const describe = (order: string) =>
    order
      .split(',')
      .map((row, at) => `${rowLabel(rows[Number(row)]!)}: ${results[at]!.printed}`)
      .join('; ');
  const choices = orders.map((id) => ({ id, label: describe(id) }));
  return ask(replies, {
    id: 'order',
    text: 'The headings do not say where these results belong. Which is right?',
    choices,
  })
    .split(',')
    .map(Number);
}

/** Two rows of the paper with different topics are two outcomes, unless the topics stand for arms. */
function refuseSeveralOutcomes(results: Result[], { arms }: Names): void {
  const labelOf = ({ labels }: Result) => labels.find((label) => topicOf(label, arms)) ?? '';
  const [first, second] = distinct(results.map(labelOf).filter(Boolean));
  const areArmsInColumns = results.every(
    ({ arm, headings }) => arm && ownHeadings(headings).length > 0 && !headings.row.includes(arm),
  );
  if (second && topicOf(first!, arms) !== topicOf(second, arms) && (areArmsInColumns || results.length > arms.length))
    throw new Refusal(`${quoted(first!)} and ${quoted(second)} seem to be different outcomes. Select one of them.`);
}

function rowsOf(selection: Selection, results: Result[]): (number | undefined)[] {
  const { rows } = selection;
  const here = rows[0]!;
  const block = rows.filter(({ subgroup }) => subgroup === here.subgroup);
  const times = timesOf(selection, results, distinct(block.flatMap(({ time }) => time ?? [])));
  const kept = distinct(times).filter((time) => time !== null);
  const below = block.filter(({ time, isAbove }) => time === here.time && !isAbove).flatMap(({ arm }) => arm ?? []);
  const arms = new Map<Result, Choice>();
  for (const time of here.arm ? kept : []) {
    const group = results.filter((_, at) => times[at] === time);
    // One result stays with the cursor, and gets a doubt if it is another arm's.
    const found = results.length === 1 ? [here.arm] : armsOf(selection, group, below, kept.length === 1);
    if (!found) {
      const placed = results.filter((_, at) => times[at] !== null);
      const hasTimes = results.some((result) => result.time);
      const order = askOrder(
        selection,
        placed,
        times.filter((each) => each !== null),
        hasTimes,
      );
      return results.map((result) => order[placed.indexOf(result)]);
    }
    group.forEach((result, at) => arms.set(result, found[at]));
    if (group.length === 1 && isOfAnotherArm(group[0]!, found[0]!, here.allArms ?? []))
      group[0]!.doubts.push(
        `In the paper, ${group[0]!.printed} does not seem to belong to ${quoted(found[0]!)}. Check the arm.`,
      );
  }
  const taken = new Set<number>();
  return results.map((result, at) => {
    if (times[at] === null || arms.get(result) === null) return undefined;
    const row = rows.findIndex(
      (each, index) =>
        block.includes(each) && each.time === times[at] && each.arm === arms.get(result) && !taken.has(index),
    );
    if (row < 0)
      throw new Refusal(`The table has no row left for ${result.printed}. Select fewer results, or add a row.`);
    taken.add(row);
    return row;
  });
}

/** Whether the headings give each of `spans` a row of its own. */
export function areNamed({ paper, text, rows }: Omit<Selection, 'replies'>, spans: Span[]): boolean {
  if (!rows[0]!.arm) return false;
  const subjects = subjectsOf(paper, text, spans, namesOf(rows));
  const keys = subjects.map(({ arm, time }) => [arm, time?.kind, time?.days].join());
  return subjects.every(({ arm }) => arm) && distinct(keys).length === keys.length;
}

/** `spans` are the results, each with the end of its first number. */
export function placementsOf(selection: Selection, spans: (Span & { value?: Span })[]): Placement[] {
  const { paper, text, rows } = selection;
  const here = rows[0]!;
  if (!here.arm && here.time === undefined) return spans.map((_, row) => ({ row, doubts: [] }));
  const names = namesOf(rows);
  const results = subjectsOf(paper, text, spans, names).map((subject, at): Result => {
    const { start, end, value } = spans[at]!;
    const doubt = outcomeDoubt(subject, names);
    return { ...subject, printed: text.slice(start, value?.end ?? end), doubts: doubt ? [doubt] : [] };
  });
  if (here.arm && here.outcome && results[0]!.headings.table) refuseSeveralOutcomes(results, names);
  const found = rowsOf(selection, results);
  if (found.every((row) => row === undefined)) throw new Refusal('All of these results are left out.');
  return found.map((row, at) => ({ row, doubts: results[at]!.doubts }));
}
