// Statistical terms in plain words.
import { hasPlainT, type ModelChoice } from './analysis';

export const TERMS = {
  REML:
    'Restricted maximum likelihood. A random-effects model expects the true effect to differ from study to study, and ' +
    'REML is the usual way to estimate by how much. The more it differs, the wider the confidence interval.',
  Wald:
    'The ordinary 95% confidence interval: the estimate, give or take about two standard errors. It treats the ' +
    'variation between studies as known, so with few studies it can be too narrow.',
  'Hartung-Knapp':
    'A confidence interval that allows for not knowing how much the studies vary. It is usually wider than the ordinary one.',
  NNTB:
    'Number needed to treat for a benefit: how many must get the intervention instead of the comparator for one more ' +
    'of them to do well. An NNTB of 25 means one in 25. Smaller is better.',
  NNTH:
    'Number needed to treat for a harm: how many must get the intervention for one more of them to be harmed. An ' +
    'interval from NNTB through ∞ to NNTH includes no effect.',
};

export type Term = keyof typeof TERMS;

/** The terms that the methods of a model and its interval use. */
export function methodTerms(model: ModelChoice, hartungKnapp?: boolean): Term[] {
  const usesReml = ['reml', 'threeLevel', 'resultsApart', 'correlated'].includes(model);
  const isOrdinary = !hartungKnapp && model !== 'correlated';
  const terms: (Term | false)[] = [
    usesReml && 'REML',
    isOrdinary ? 'Wald' : !hasPlainT(model) && model !== 'correlated' && 'Hartung-Knapp',
  ];
  return terms.filter((term) => term !== false);
}
