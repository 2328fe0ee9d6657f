// The rows of a form that a grid's results go to, with the arms, outcomes and time points that they need. Pure.
import { namesControl } from '../../../rules/control-name';
import type { Known } from '../../../rules/grid/mapping';
import { timeKey, VERSUS, type Kind } from '../../../rules/grid/wording';
import { FORMATS, NO_TIME, ROW_NAME, type Format } from '../../../rules/outcome-table';
import { elementOf, groupBy, keyOf, placeOf, type Edit, type FormTree, type Question } from '../../../rules/tree';
import { addResult, armResults, outcomesAcross, resultsUnit } from '../outcomes/by-arm';
import { addOutcome, listedOutcomes, nestsByOutcome, outcomesOf } from '../outcomes/by-outcome';
import { folded, measuring, nameOf, newInstance, type Outcome } from '../outcomes/outcome';
import { isNumeric, numericValue, type Row } from '../table/cells';

export type Destination = {
  outcome: string;
  /** The outcome that it is a further kind of result of, such as “Pain” for “Pain (change)”. */
  parent?: string;
  arm: string;
  time: string;
  subgroup?: string;
  kind: Kind;
  format?: Format;
  estimateType?: string;
  /** Of its confidence interval, in percent. */
  level?: string;
  /** The printed unit or scale, where it is not the outcome's. */
  unit?: string;
};
/** What the form has, or its list says, about an outcome. `kind` is set once it has numbers, which fix its format. */
export type Standing = { times: string[]; format?: Format; kind?: Kind; unit?: string };

const ARMLESS: (Format | undefined)[] = ['estimate', 'proportion', 'incidence', 'correlation', 'diagnostic'];
const SPREADS: Partial<Record<Format, Question['measures']>> = { meanSd: 'sd', meanSe: 'se', meanCi: 'ciLower' };

const isSame = (a: string, b: string) => folded(a) === folded(b);
const unique = <T>(items: T[], key: (item: T) => string) => [...groupBy(items, key).values()].map(([first]) => first!);

const armsNode = (tree: FormTree) =>
  tree.roots.find(({ question }) => question.kind === 'unit' && question.measures === 'arm');
const outcomesNode = (tree: FormTree) => tree.roots.find(({ question }) => nestsByOutcome(tree, question));
/** In a form that stores results inside the arms. */
const resultsInArms = (tree: FormTree) => {
  const arms = outcomesNode(tree) ? undefined : armsNode(tree);
  return arms && resultsUnit(tree, arms.question);
};

export const takesGrids = (tree: FormTree): boolean => Boolean(outcomesNode(tree) ?? resultsInArms(tree));

/** Those that the form can be set to. */
export function formatsOf(tree: FormTree): Format[] {
  const questions = [...tree.questions.values()];
  const options = questions.find(({ measures }) => measures === 'format')?.options?.map(({ id }) => id);
  const isAsked = (format: Format) => questions.some(({ measures }) => measures && measures === SPREADS[format]);
  return (Object.keys(FORMATS) as Format[]).filter((format) => options?.includes(format) ?? isAsked(format));
}

/** Whether an outcome can be given a unit of its own. */
export function takesUnits(tree: FormTree): boolean {
  const node = outcomesNode(tree);
  return tree
    .inside(node?.question.id ?? '')
    .some(({ measures, kind }) => node && measures === 'scale' && kind === 'text');
}

export const needsArm = (tree: FormTree, format: Format | undefined): boolean =>
  Boolean(resultsInArms(tree) ?? (armsNode(tree) && !ARMLESS.includes(format)));

/** Whether an arm's result can be of only some of its participants. */
export const takesSubgroups = (tree: FormTree, format: Format | undefined): boolean =>
  Boolean(outcomesNode(tree)) &&
  needsArm(tree, format) &&
  [...tree.questions.values()].some(({ measures, kind }) => measures === 'subgroup' && kind === 'text');

/** Each outcome gets empty rows for `subgroups`. */
function outcomesIn(tree: FormTree, subgroups: string[] = []): Outcome[] {
  const [node, unit] = [outcomesNode(tree), resultsInArms(tree)];
  const needsAttention = () => false;
  const addedSubgroups = Object.fromEntries(node?.elements.map(({ answer }) => [keyOf(answer), subgroups]) ?? []);
  if (node) return outcomesOf(tree, node, { needsAttention, addedSubgroups });
  return outcomesAcross(tree, armResults(armsNode(tree)!, unit!), { needsAttention, isPerRow: () => false });
}

const settingOf = ({ fields }: Outcome, measure: Question['measures']) => measuring(fields, measure)?.answer?.value;
const hasNumbers = ({ times }: Outcome) =>
  times.some(({ rows }) =>
    rows.some(({ nodes }) => nodes.some(({ question, answer }) => answer && isNumeric(question))),
  );

/** By the outcome's name, for those of the study and of the review's list. */
export function standingsOf(tree: FormTree): Map<string, Standing> {
  const node = outcomesNode(tree);
  const listed = (node ? listedOutcomes(tree, node.question) : []).map(({ label, outcome }): [string, Standing] => [
    label,
    { times: outcome!.times ?? [], format: outcome!.type, unit: outcome!.unit ?? undefined },
  ]);
  const own = outcomesIn(tree).map((outcome): [string, Standing] => {
    const format = settingOf(outcome, 'format') as Format | undefined;
    const kind = format === 'estimate' ? format : settingOf(outcome, 'score') === 'change' ? 'change' : 'final';
    const times = outcome.times.map(({ name }) => name).filter(Boolean);
    const unit = settingOf(outcome, 'scale')?.toString() ?? outcome.listed?.outcome?.unit ?? undefined;
    return [outcome.name, { times, format, kind: hasNumbers(outcome) ? kind : undefined, unit }];
  });
  return new Map([...listed, ...own]);
}

export function knownIn(tree: FormTree): Known {
  const standings = standingsOf(tree);
  const node = outcomesNode(tree);
  return {
    arms: armsNode(tree)?.elements.map(({ answer }) => nameOf(answer)) ?? [],
    outcomes: [...standings.keys()],
    times: [...new Set([...standings.values()].flatMap(({ times }) => times))],
    hasList: node !== undefined && listedOutcomes(tree, node.question).length > 0,
  };
}

/** A copy of the form's answers that has a row for each destination. */
export class Staging {
  readonly edits: Edit[] = [];
  /** The names of what `edits` create. */
  readonly added = { arms: [] as string[], outcomes: [] as string[], times: [] as string[] };
  /** Arms were added, and none of the study's is the control. */
  lacksControl = false;
  /** By folded name. Unset after a write. */
  #outcomes?: Map<string, Outcome>;
  readonly #subgroups: string[];

  constructor(
    public tree: FormTree,
    destinations: Destination[],
  ) {
    this.#subgroups = [...new Set(destinations.flatMap(({ subgroup }) => subgroup ?? []))];
    this.#addArms(destinations);
    if (resultsInArms(tree)) this.#addResultsToArms(destinations);
    else {
      const outcomes = unique(destinations, ({ outcome }) => folded(outcome));
      this.#addOutcomes(outcomes);
      this.#write(outcomes.flatMap((each) => this.#settings(each, { format: each.format })));
      this.#write(outcomes.flatMap((each) => this.#describe(each)));
      this.#addTimes(destinations);
    }
  }

  rowFor(destination: Destination): Row | undefined {
    const { arm, time, subgroup = '', format } = destination;
    const point = this.#outcome(destination)?.times.find(({ name }) => timeKey(name) === timeKey(time));
    const rows = point?.rows.filter((row) => isSame(row.subgroup ?? '', subgroup)) ?? [];
    if (needsArm(this.tree, format)) return rows.find((row) => row.arm !== undefined && isSame(row.arm, arm));
    if (format !== 'estimate' || !rows[0]) return rows[0];
    const arms = arm ? arm.split(VERSUS) : rows[0].instance ? [] : this.#onlyComparison();
    return arms[0] ? this.#comparisonRow(rows, arms) : rows[0];
  }

  /** The treatment and the control of a study that has just these two arms. The analyses assume the same. */
  #onlyComparison(): string[] {
    const arms = armsNode(this.tree)?.elements ?? [];
    const control = arms.filter(({ children }) => measuring(children, 'control')?.answer?.value === true);
    if (arms.length !== 2 || control.length !== 1) return [];
    return [arms.find((each) => each !== control[0])!, control[0]!].map(({ answer }) => nameOf(answer));
  }

  #write(edits: Edit[]): void {
    if (edits.length === 0) return;
    this.edits.push(...edits);
    this.tree = this.tree.withAnswers(
      edits.flatMap(({ value, ...edit }) => (value === undefined ? [] : { ...edit, value })),
    );
    this.#outcomes = undefined;
  }

  #outcome({ outcome }: Destination): Outcome | undefined {
    this.#outcomes ??= new Map(outcomesIn(this.tree, this.#subgroups).map((each) => [folded(each.name), each]));
    return this.#outcomes.get(folded(outcome));
  }

  #arm(name: string) {
    return armsNode(this.tree)?.elements.find(({ answer }) => isSame(nameOf(answer), name));
  }

  /** As in an import, an arm becomes the control only if its name can mean nothing else, and no other's does. */
  #addArms(destinations: Destination[]): void {
    const node = armsNode(this.tree);
    const wanted = destinations.flatMap(({ arm, format }) =>
      format === 'estimate' ? arm.split(VERSUS) : needsArm(this.tree, format) ? [arm] : [],
    );
    const names = node ? unique(wanted, folded).filter((name) => name && !this.#arm(name)) : [];
    const flag =
      node &&
      this.tree.inside(node.question.id).find(({ measures, kind }) => measures === 'control' && kind === 'boolean');
    const hasControl = node?.elements.some(({ children }) =>
      children.some((child) => child.question === flag && child.answer?.value),
    );
    const controls = hasControl || !flag ? [] : names.filter(namesControl);
    const isControl = (name: string) => controls.length === 1 && controls[0] === name;
    const armCount = (node?.elements.length ?? 0) + names.length;
    this.lacksControl = Boolean(flag) && !hasControl && controls.length !== 1 && names.length > 0 && armCount > 1;
    this.added.arms = names.map((name) => (isControl(name) ? `${name} (the control)` : name));
    this.#write(
      names.flatMap((name) => {
        const arm = newInstance(node!.question, node!.path, name);
        return [arm, ...(flag ? [{ question: flag.id, path: arm.path, value: isControl(name) }] : [])];
      }),
    );
  }

  #addOutcomes(destinations: Destination[]): void {
    const missing = destinations.filter((each) => !this.#outcome(each));
    const node = outcomesNode(this.tree)!;
    this.added.outcomes = missing.map(({ outcome, unit }) =>
      unit && !outcome.includes(unit) ? `${outcome} in ${unit}` : outcome,
    );
    this.#write(missing.flatMap(({ outcome, parent }) => addOutcome(this.tree, node, outcome, parent)));
  }

  /** An outcome that has numbers keeps its settings. */
  #settings(destination: Destination, values: Record<string, string | undefined>): Edit[] {
    const outcome = this.#outcome(destination)!;
    return (hasNumbers(outcome) ? [] : outcome.fields).flatMap((node) => {
      const value = values[node.question.measures ?? ''];
      if (value === undefined || value === node.answer?.value) return [];
      if (node.question.kind === 'text') return { ...node.answer, ...placeOf(node), value };
      if (isNumeric(node.question)) return { ...placeOf(node), value: numericValue(node.question, value) };
      return node.question.options?.some(({ id }) => id === value) ? { ...node.answer, ...placeOf(node), value } : [];
    });
  }

  #describe(destination: Destination): Edit[] {
    const { kind, estimateType, level, unit } = destination;
    const outcome = this.#outcome(destination)!;
    return this.#settings(destination, {
      scale: unit,
      score: kind === 'change' ? kind : undefined,
      estimateType: settingOf(outcome, 'estimateType') ? undefined : estimateType,
      ciLevel: settingOf(outcome, 'ciLevel') || level === '95' ? undefined : level,
    });
  }

  /** The unnamed time point of an outcome without numbers takes the first name. */
  #addTimes(destinations: Destination[]): void {
    const renamed = new Set<Outcome>();
    const edits = unique(destinations, ({ outcome, time }) => `${folded(outcome)}\n${timeKey(time)}`).flatMap(
      (each) => {
        const outcome = this.#outcome(each)!;
        if (outcome.times.some(({ name }) => timeKey(name) === timeKey(each.time))) return [];
        if (each.time && !this.added.times.includes(each.time)) this.added.times.push(each.time);
        const unnamed = outcome.times.find(({ name }) => !name);
        if (!unnamed || hasNumbers(outcome) || renamed.has(outcome)) return outcome.addTime!(each.time || NO_TIME);
        renamed.add(outcome);
        return unnamed.rename(each.time);
      },
    );
    this.#write(edits);
  }

  /** Such a form may ask in each result whether it has an SD or an SE. */
  #addResultsToArms(destinations: Destination[]): void {
    const { tree } = this;
    const unit = resultsInArms(tree)!;
    const asked = (measure: Question['measures']) =>
      tree.inside(unit.id).find(({ measures }) => measure && measures === measure);
    const arms = armResults(armsNode(tree)!, unit);
    const edits = destinations.flatMap((each): Edit[] => {
      const outcome = this.#outcome(each);
      const point = outcome?.times.find(({ name }) => timeKey(name) === timeKey(each.time));
      const [time, parent] = [asked('time'), asked(each.format && SPREADS[each.format])?.parent];
      const spread = parent?.anyOf?.[0] ? [{ question: parent.questionId, value: parent.anyOf[0] }] : [];
      const stored = this.rowFor(each)?.instance;
      if (stored) return spread.map((edit) => ({ ...edit, path: stored.path })).filter((edit) => !tree.answerAt(edit));
      if (!outcome) this.added.outcomes = unique([...this.added.outcomes, each.outcome], folded);
      if (!point && each.time) this.added.times = unique([...this.added.times, each.time], timeKey);
      const presets = time && each.time ? [{ question: time.id, value: point?.name ?? each.time }, ...spread] : spread;
      return addResult(
        arms.find(({ name }) => isSame(name, each.arm))!,
        outcome?.name ?? each.outcome,
        presets,
      );
    });
    this.#write(edits);
  }

  /** The row of the estimate for “A”, or for “A vs B”. */
  #comparisonRow(rows: Row[], arms: string[]): Row {
    const model = rows[0]!.nodes;
    const links = arms.slice(0, 2).flatMap((name, at) => {
      const [link, arm] = [measuring(model, at === 0 ? 'treatment' : 'comparator'), this.#arm(name)];
      return link && arm ? { question: link.question.id, value: [elementOf(arm.answer)!] } : [];
    });
    const isLinked = ({ instance }: Row) =>
      links.every(
        ({ question, value }) =>
          instance && String(this.tree.answerAt({ question, path: instance.path })?.value) === value[0],
      );
    const stored = rows.find(isLinked);
    if (stored) return stored;
    const { path } = model[0]!;
    const instance = newInstance(this.tree.questions.get(path.at(-1)!.question)!, path.slice(0, -1), ROW_NAME);
    const creation = [instance, ...links.map((link) => ({ ...link, path: instance.path }))];
    const label = arms.join(' vs ');
    return { key: label, label, nodes: this.tree.blankNodes(instance.path), creation };
  }
}
