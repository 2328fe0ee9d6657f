// A script's definition and its run, and the changes that the page makes to them. Pure.
import type { Schemas } from '@evidenced/client';
import { count } from '../../../rules/format';
import type { Definition } from '../syntheses/kind';

export type Script = Schemas['ScriptDefinition'];
export type Run = Schemas['ScriptResult'];
export type RunFile = Schemas['RunFile'];
export type Item = Schemas['ScriptItem'];
export type Place = NonNullable<Item['place']>;

export const PLACES: Record<Place, string> = {
  paper: 'In the paper',
  supplement: 'In the supplement',
  nowhere: 'Not reported',
};

export const scriptPaths = (script?: Script): string[] =>
  (script?.run?.files ?? []).map(({ path }) => path).filter((path) => path.startsWith('scripts/'));

/** For an outside result of an earlier release, the script that replaces it once it has a run. */
export function scriptOf({ script, outside }: Definition): Script {
  if (script) return script;
  const { source, method, text, caption, figureId } = outside!;
  return {
    inputs: [{ name: source.export, export: source.export, analysisId: source.analysisId, formId: source.formId }],
    method,
    text,
    items: figureId ? [{ kind: 'figure', name: 'figure', place: 'paper', caption }] : [],
  };
}

export const withRun = (definition: Definition, files: RunFile[]): Definition => ({
  name: definition.name,
  script: { ...scriptOf(definition), run: { files } },
});

export function withItem(definition: Definition, item: Item): Definition {
  const { script, outside } = definition;
  if (!script) return { ...definition, outside: { ...outside!, caption: item.caption } };
  const isSame = ({ kind, name }: Item) => kind === item.kind && name === item.name;
  const items = script.items ?? [];
  const changed = { ...items.find(isSame), ...item };
  return { ...definition, script: { ...script, items: [...items.filter((each) => !isSame(each)), changed] } };
}

export function withTexts(definition: Definition, texts: Pick<Script, 'method' | 'text'>): Definition {
  const { script, outside } = definition;
  return script
    ? { ...definition, script: { ...script, ...texts } }
    : { ...definition, outside: { ...outside!, ...texts } };
}

/** A study that changed in several inputs counts once. Beyond those that are listed, the count is a lower bound. */
export function changedStudyCount({ inputs }: Run): number {
  const listed = new Set(inputs.flatMap(({ changes }) => changes.map(({ studyId }) => studyId)));
  return Math.max(listed.size, ...inputs.map(({ changeCount }) => changeCount));
}

/** Below its name in the list. */
export function stateText(run: Run): string {
  if (!run.hasRun) return 'No run yet';
  const changed = changedStudyCount(run);
  if (run.outdated) return changed > 0 ? `Outdated · ${count(changed, 'study', 'studies')} changed` : 'Outdated';
  const parts = { value: run.values, figure: run.figures, table: run.tables };
  const [noun, items] = Object.entries(parts).find(([, each]) => each.length > 0) ?? [];
  return items ? `Up to date · ${count(items.length, noun!)}` : 'Up to date';
}

/** Long decimals get three places, or as many more as tell them apart. */
export function shortCells(before: string, after: string): [string, string] {
  const rounded = (cell: string, places: number) =>
    /^-?\d+\.\d{5,}$/.test(cell) ? Number(cell).toFixed(places) : cell || 'empty';
  for (let places = 3; places <= 8; places++)
    if (Number(rounded(before, places)) !== Number(rounded(after, places)))
      return [rounded(before, places), rounded(after, places)];
  return [before, after];
}
