// What confirming a grid would write into a form, and what stands in the way of each cell. Pure.
import type { Mapping } from '../../../rules/grid/mapping';
import {
  entriesOf,
  estimateTypeOf,
  formatOf,
  levelOf,
  mainEntry,
  resultsOf,
  type Entry,
  type Result,
} from '../../../rules/grid/results';
import type { Kind } from '../../../rules/grid/wording';
import type { Format } from '../../../rules/outcome-table';
import type { Doubt } from '../../../rules/printed/doubt';
import { groupBy, keyOf, type Edit, type FormTree } from '../../../rules/tree';
import { folded } from '../outcomes/outcome';
import type { Row } from '../table/cells';
import { formatsOf, needsArm, Staging, standingsOf, takesUnits, type Destination, type Standing } from './destinations';
import { qualified } from './qualified';
import { editsOf, readResult, type Part, type Reader, type Reading } from './read-result';

export type Plan = {
  /** For each cell that is taken. `isFixed` says that the outcome's numbers in the form fix its format. */
  cells: (Reading & { entry: Entry; format?: Format; isFixed?: boolean; isFilled: boolean })[];
  /** How many rows of the form's tables get numbers. */
  resultCount: number;
  added: Staging['added'];
  lacksControl: boolean;
  edits: () => Edit[];
};

type Job = { result: Result; destination: Destination; isFixed: boolean; problem?: string; doubt?: Doubt };

export const QUESTIONS = {
  outcome: 'Which outcome?',
  format: 'How is it reported?',
  arm: 'Which arm?',
  time: 'Which time point?',
};

const SUFFIXES: Record<Kind, string> = { final: 'final value', change: 'change', estimate: 'effect estimate' };
const KINDS = Object.keys(SUFFIXES) as Kind[];

/** The first question that the reviewer must answer before the result has a place. */
function openQuestion(
  tree: FormTree,
  { outcome, arm, time, format }: Destination,
  isTimed: boolean,
): string | undefined {
  if (!outcome) return QUESTIONS.outcome;
  if (!format && formatsOf(tree).length > 0) return QUESTIONS.format;
  if (!arm && needsArm(tree, format)) return QUESTIONS.arm;
  return !time && isTimed ? QUESTIONS.time : undefined;
}

/** An outcome of the form holds one kind of result in one unit, so any other gets an outcome of its own. */
function jobsOf(reader: Reader, tree: FormTree, found: Result[]): Job[] {
  const { source } = reader;
  const standings = new Map([...standingsOf(tree)].map(([name, standing]) => [folded(name), standing]));
  const hasScore = [...tree.questions.values()].some(({ measures }) => measures === 'score');
  const results = found.map((result) => qualified(reader, tree, result, standings));
  const groups = groupBy(results, ({ outcome, kind, remark }) => JSON.stringify([kind, folded(outcome), remark]));
  return [...groups.values()].flatMap((group) => {
    const { outcome: named, kind, remark } = group[0]!;
    const siblings = results.filter((other) => folded(other.outcome) === folded(named));
    const unit = remark?.is === 'unit' && takesUnits(tree) ? remark.text : undefined;
    const isFree = !standings.get(folded(named))?.kind && siblings.every((other) => other.remark?.text === unit);
    const printed = remark && !(unit && isFree) ? `${named} (${remark.text})` : named;
    const kinds = siblings.filter((other) => other.remark?.text === remark?.text).map((other) => other.kind);
    const first = standings.get(folded(printed))?.kind ?? KINDS.find((each) => kinds.includes(each));
    const isApart = kind !== first || (kind === 'change' && !hasScore);
    const outcome = printed && isApart ? `${printed} (${SUFFIXES[kind]})` : printed;
    const standing: Standing = standings.get(folded(outcome)) ?? { times: [] };
    const isFixed = Boolean(standing.kind && standing.format);
    const chosen =
      kind === 'estimate' ? undefined : group.flatMap(({ entries }) => entries).find((entry) => entry.format)?.format;
    const format = isFixed
      ? standing.format
      : (chosen ?? formatOf(source.grid, group, source.paper?.conventions ?? [], standing.format));
    const isTimed = standing.times.length > 0 || group.some((result) => result.time || mainEntry(result).needsTime);
    const types = new Set(group.map((result) => kind === 'estimate' && estimateTypeOf(source.grid, result)));
    const hasInterval = format === 'estimate' || format === 'meanCi';
    const levels = new Set(hasInterval ? group.map((result) => levelOf(source.grid, result)) : []);
    return group.map((result) => {
      const destination = {
        ...result,
        outcome,
        parent: unit ? named : printed,
        unit,
        format,
        estimateType: (types.size === 1 && [...types][0]) || undefined,
        level: levels.size === 1 ? [...levels][0] : undefined,
      };
      return { result, destination, isFixed, problem: openQuestion(tree, destination, isTimed), doubt: result.doubt };
    });
  });
}

/** Two cells for one place mean that a row or column lacks what tells them apart. */
function markClashes(tree: FormTree, jobs: Job[]): void {
  const placeOf = ({ destination: { outcome, time, subgroup = '', arm, format } }: Job) =>
    [outcome, time, subgroup, needsArm(tree, format) || format === 'estimate' ? arm : ''].map(folded).join('\n');
  for (const group of groupBy(
    jobs.filter(({ doubt }) => !doubt),
    placeOf,
  ).values()) {
    const statistics = group.flatMap(({ result }) => result.entries.map(({ statistic }) => statistic));
    if (new Set(statistics).size === statistics.length) continue;
    for (const job of group) job.problem ??= 'Another cell has the same outcome, arm, time point and statistic.';
  }
}

const NO_ROW = 'The form has no row for this result.';

/** `replaces` allows numbers of the form to be replaced. Otherwise the results that differ from them are left out. */
export function planOf(reader: Reader, tree: FormTree, mapping: Mapping, replaces: boolean): Plan {
  const jobs = jobsOf(reader, tree, resultsOf(entriesOf(reader.source.grid, mapping)));
  markClashes(tree, jobs);
  const placed = jobs.filter(({ problem, doubt }) => !problem && !doubt).map(({ destination }) => destination);
  const trial = new Staging(tree, placed);
  const cells = new Map<Entry, Plan['cells'][number]>();
  const ready: { destination: Destination; parts: Part[] }[] = [];
  for (const { result, destination, isFixed, problem, doubt } of jobs) {
    const row: Row | undefined = problem || doubt ? undefined : trial.rowFor(destination);
    const obstacleOf = (entry: Entry): Reading =>
      problem || !doubt ? { problem: problem ?? NO_ROW } : entry === mainEntry(result) ? { doubt } : {};
    const { readings, parts } = row
      ? readResult(reader, trial.tree, row, result)
      : {
          readings: new Map<Entry, Reading>(result.entries.map((entry) => [entry, obstacleOf(entry)])),
          parts: undefined,
        };
    const isFilled = parts !== undefined && (replaces || [...readings.values()].every((reading) => !reading.replaces));
    if (isFilled) ready.push({ destination, parts });
    // An n that several results share shows the reading of one that is filled, unless it would replace a number.
    for (const [entry, reading] of readings)
      if (!cells.get(entry)?.replaces && (!cells.get(entry)?.isFilled || reading.replaces))
        cells.set(entry, { ...reading, entry, format: destination.format, isFixed, isFilled });
  }
  // Nothing is created for a result that is left out.
  const staging =
    ready.length === placed.length
      ? trial
      : new Staging(
          tree,
          ready.map(({ destination }) => destination),
        );
  function edits(): Edit[] {
    const numbers = ready.flatMap(({ destination, parts }) =>
      editsOf(reader.source, staging.tree, staging.rowFor(destination)!, parts),
    );
    return [...new Map([...staging.edits, ...numbers].map((edit) => [keyOf(edit), edit])).values()];
  }
  return {
    cells: [...cells.values()],
    resultCount: ready.length,
    added: staging.added,
    lacksControl: staging.lacksControl,
    edits,
  };
}
