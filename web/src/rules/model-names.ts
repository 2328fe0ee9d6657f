// Models and estimators as the console's menus name them.
import type { ModelChoice } from './analysis';

export const MODELS: Record<ModelChoice, string> = {
  reml: 'Random effects (REML)',
  derSimonianLaird: 'Random effects (DerSimonian-Laird)',
  mantelHaenszelRandom: 'Random effects (Mantel-Haenszel)',
  glmm: 'Random effects (GLMM)',
  threeLevel: 'Three levels: experiments within studies',
  resultsApart: 'Three levels: several effects, on different participants',
  correlated: 'Correlated rows: several outcomes, times or doses',
  inverseVariance: 'Common effect (inverse variance)',
  mantelHaenszel: 'Common effect (Mantel-Haenszel)',
};

export const TRIM_AND_FILL = { L0: 'With the usual estimator, L0', R0: 'With the estimator R0' };

export const RATIO_TESTS = { peters: 'Peters’ test', egger: 'Egger’s test' };
