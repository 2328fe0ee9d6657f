// What a script can read, and the starters that it can begin from. Pure.
import type { Schemas } from '@evidenced/client';

export type Input = Schemas['ScriptInput'];
export type Starter = NonNullable<Schemas['ScriptDefinition']['starter']>;

export const MOST_INPUTS = 8;
export const MOST_NAME_CHARACTERS = 130;

export const EXPORTS: Record<Input['export'], string> = {
  rows: 'The rows of an analysis',
  network: 'The network of an analysis',
  results: 'The results of a form',
};

/** A starter without `reads` takes any input. */
export const STARTERS: Record<Starter, { label: string; name: string; reads?: Input['export'] }> = {
  pairwise: { label: 'Influence of each study, in R', name: 'Influence of each study', reads: 'rows' },
  network: { label: 'Network meta-analysis, in R', name: 'Network meta-analysis', reads: 'network' },
  spline: { label: 'Meta-regression with a spline, in R', name: 'Spline regression', reads: 'rows' },
  diagnostic: { label: 'Sensitivity and specificity, in R', name: 'Diagnostic accuracy', reads: 'results' },
  python: { label: 'Cumulative meta-analysis, in Python', name: 'Cumulative meta-analysis', reads: 'rows' },
  blank: { label: 'A blank script, or another program', name: 'Further analysis' },
};

/** What a review can export, by id and name. */
export type Exportable = Record<'analyses' | 'forms', [id: string, name: string][]>;

export const candidatesFor = (kind: Input['export'], { analyses, forms }: Exportable) =>
  kind === 'results' ? forms : analyses;

export const exportsOf = (exportable: Exportable) =>
  (Object.keys(EXPORTS) as Input['export'][]).filter((kind) => candidatesFor(kind, exportable).length > 0);

export const startersOf = (exportable: Exportable) =>
  (Object.keys(STARTERS) as Starter[]).filter((starter) => {
    const { reads } = STARTERS[starter];
    return !reads || exportsOf(exportable).includes(reads);
  });

/** An input of this kind, named unlike the `others`. It keeps the analysis or form of `previous` if it can. */
export function newInput(kind: Input['export'], exportable: Exportable, others: Input[], previous?: Input): Input {
  const isTaken = (name: string) => others.some((other) => other.name.toLowerCase() === name);
  let name: string = kind;
  for (let number = 2; isTaken(name); number++) name = `${kind}_${number}`;
  const member = kind === 'results' ? 'formId' : 'analysisId';
  return { name, export: kind, [member]: previous?.[member] ?? candidatesFor(kind, exportable)[0]?.[0] };
}

/** The inputs, with the first replaced unless one suits the starter. */
export function inputsFor(starter: Starter, inputs: Input[], exportable: Exportable): Input[] {
  const kind = STARTERS[starter].reads ?? inputs[0]?.export ?? exportsOf(exportable)[0]!;
  if (inputs.some((input) => input.export === kind)) return inputs;
  const [first, ...others] = inputs;
  return [newInput(kind, exportable, others, first), ...others];
}

export function defaultName(starter: Starter, [first]: Input[], exportable: Exportable): string {
  const source =
    first && candidatesFor(first.export, exportable).find(([id]) => id === (first.formId ?? first.analysisId));
  const name = [STARTERS[starter].name, first?.outcome ?? source?.[1]].filter(Boolean).join(': ');
  return [...name].slice(0, MOST_NAME_CHARACTERS).join('');
}
