// An analysis's effects as text. Pure.
import type { Schemas } from '@evidenced/client';
import { measureOf } from './analysis';
import { effectFormat, effectValueText, type EffectFormat } from './effect-text';
import { count } from './format';

type Interval = Schemas['AnalysisInterval'];
type Effect = { estimate?: string; interval?: Interval };

export const effectFormatOf = ({ analysis, rows }: Schemas['AnalysisResult']): EffectFormat =>
  effectFormat(
    measureOf(analysis.definition),
    rows.flatMap(({ interval }) => interval ?? []),
  );

export const intervalText = (format: EffectFormat, { lower, upper }: Interval) =>
  `${effectValueText(format, Number(lower))} to ${effectValueText(format, Number(upper))}`;

export function effectText(format: EffectFormat, { estimate, interval }: Effect = {}, prefix = ''): string {
  if (!estimate || !interval) return 'Not estimable';
  return `${effectValueText(format, Number(estimate))} (${prefix}${intervalText(format, interval)})`;
}

export const sizeText = ({ rowCount, studyCount }: Schemas['AnalysisFit']) =>
  (rowCount > studyCount ? `${count(rowCount, 'comparison')} from ` : '') + count(studyCount, 'study', 'studies');

/** "2 trials and 1 observational study", if a total pools both. Otherwise empty. */
export function mixedDesignsText({ trialCount, observationalCount }: Partial<Schemas['AnalysisResult']>): string {
  if (!trialCount || !observationalCount) return '';
  return `${count(trialCount, 'trial')} and ${count(observationalCount, 'observational study', 'observational studies')}`;
}
