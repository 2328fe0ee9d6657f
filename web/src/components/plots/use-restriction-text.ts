import type { Schemas } from '@evidenced/client';
import { useGet } from '../../api/query';
import { moderatorsOf } from '../../rules/analysis';
import { numberedName } from '../../rules/analysis-number';
import { keptText } from '../../rules/restrictions';

type Definition = Schemas['AnalysisDefinition'];

/** Tells a restricted analysis from its namesakes, in a list that lacks the results' titles. */
export function useRestrictionText(analyses: { definition: Definition }[] = []) {
  const enabled = analyses.some(({ definition }) => definition.restrictions?.[0]);
  const forms = useGet('/analysis-proposals', {}, { withProtocol: false }, { enabled }).value?.forms;
  function keptOf(definition: Definition): string {
    const questions = moderatorsOf(definition, forms);
    const kept = (definition.restrictions ?? []).flatMap((restriction) => {
      const question = questions.find(({ id }) => id === restriction.questionId);
      return question ? `${question.label}: ${keptText(restriction, question)}` : [];
    });
    return kept.join('; ') || 'Restricted';
  }
  const nameOf = (analysis: Schemas['Analysis']): string =>
    numberedName(analysis) + (analysis.definition.restrictions?.[0] ? ` (${keptOf(analysis.definition)})` : '');
  return { keptOf, nameOf };
}
