import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { measureOf } from '../../rules/analysis';
import type { Conclusion } from '../../rules/conclusions';
import { effectFormatOf, effectText, mixedDesignsText, sizeText } from '../../rules/result-text';
import { Certainty } from './certainty';

type Props = {
  result: Schemas['AnalysisResult'];
  conclusion?: Conclusion;
  /** More facts. */
  children?: ComponentChildren;
};

/** What an analysis shows, and how certain that is. Without a current rating, the estimate is the sentence. */
export function Headline({ result, conclusion, children }: Props) {
  const { analysis, pooled, measureName } = result;
  const { definition } = analysis;
  const unit = measureOf(definition).hasUnit && definition.unit;
  const statement = pooled && conclusion?.statement;
  const designs = pooled && mixedDesignsText(result);
  const estimate = pooled && (
    <p class={statement ? 'pooled' : 'pooled sentence'} role="status">
      {measureName}
      {unit && ` (${unit})`}: <b>{effectText(effectFormatOf(result), pooled, '95% CI ')}</b>, {sizeText(pooled)}
    </p>
  );
  return (
    <>
      {statement ? <p class="sentence">{statement}</p> : estimate}
      <div class="row facts">
        {pooled && conclusion && <Certainty row={conclusion} />}
        {statement && estimate}
        {designs && <span class="badge warn">Mixes {designs}</span>}
        {children}
      </div>
    </>
  );
}
