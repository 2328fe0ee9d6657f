// The listed outcomes that have final results, but no analysis. Pure.
import type { Schemas } from '@evidenced/client';

type Survey = Pick<Schemas['AnalysisProposals'], 'proposals' | 'forms'>;

/** Their labels. Only listed outcomes have ids. */
export function unanalysedOutcomes({ proposals, forms }: Survey, analyses: Schemas['AnalysisList']['items']): string[] {
  const idsOf = ({ definition }: { definition: Schemas['AnalysisDefinition'] }) =>
    (definition.ids ?? []).flatMap(({ id }) => id ?? []);
  const proposed = new Set(proposals.flatMap(idsOf));
  const analysed = new Set(analyses.flatMap(idsOf));
  return forms.flatMap(({ ids = [] }) =>
    ids.filter(({ id = '' }) => proposed.has(id) && !analysed.has(id)).map(({ name }) => name),
  );
}
