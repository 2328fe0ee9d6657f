import { ANIMAL } from './animal';
import { OUTCOMES } from './outcome-table';
import { BIAS_ANIMAL, BIAS_NON_RANDOMISED, BIAS_RANDOMISED } from './risk-of-bias';
import type { Template } from './template';

export type { Template };

export const TEMPLATES: Template[] = [OUTCOMES, ANIMAL, BIAS_RANDOMISED, BIAS_NON_RANDOMISED, BIAS_ANIMAL];
