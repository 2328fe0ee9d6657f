import { useProject } from '../../api/context';
import { DisputesNote } from '../../components/disputes/disputes-note';
import { Certainty } from '../../components/grade/certainty';
import { Diamond } from '../../components/grade/diamond';
import { Headline } from '../../components/grade/headline';
import { measureOf } from '../../rules/analysis';
import { withNumber } from '../../rules/analysis-number';
import { effectLinesOf } from '../../rules/conclusions';
import { Icon } from '../../ui/icon';
import { Loaded } from '../../ui/layout';
import type { MainResult } from './use-main-result';

const MOST_OTHERS = 3;

type Props = { loading: NonNullable<MainResult['loading']>; isFinal: boolean; onHide: () => void };

export function MainResultCard({ loading, isFinal, onHide }: Props) {
  const { link } = useProject();
  const { result, conclusions = [] } = loading.value ?? {};
  const [conclusion, ...others] = conclusions;
  const { pooled, analysis, intervention, comparator } = result ?? {};
  const drawn = pooled && {
    measure: measureOf(analysis!.definition).name,
    pooled: { ...pooled.interval, estimate: pooled.estimate },
  };
  const cautions = [result?.warning, result?.cautions, result?.retractions?.text].filter(Boolean);
  return (
    <section class="main-result" aria-label="Main result">
      <div class="row">
        <h2 class="eyebrow grow">
          {isFinal ? 'Main result' : 'Main result so far'}
          {result && ` · ${withNumber(result.analysis, result.title)}`}
        </h2>
        <a class="onward" href={analysis ? link('analyses', analysis.id) : link('analyses')}>
          See the forest plot <Icon name="right" />
        </a>
        <button
          type="button"
          class="quiet square"
          aria-label="Hide the result"
          title="Hide the result"
          onClick={onHide}
        >
          <Icon name="hide" />
        </button>
      </div>
      <Loaded from={loading}>
        {() =>
          result && (
            <>
              <Headline result={result} conclusion={conclusion}>
                {!conclusion?.statement && intervention && comparator && (
                  <span class="muted">
                    {intervention} versus {comparator}
                  </span>
                )}
              </Headline>
              {!pooled && <p class="muted">This analysis has no total.</p>}
              {drawn && (
                <div class="effect">
                  {conclusion?.absolute && (
                    <p>
                      <b>{conclusion.absolute[0]}</b> <small class="block">{conclusion.absolute[1]}</small>
                    </p>
                  )}
                  <figure>
                    <Diamond row={drawn} />
                    <figcaption aria-hidden>No effect</figcaption>
                  </figure>
                </div>
              )}
              {result.unconfirmed && (
                <small>What this result means is not confirmed yet. Its plot asks what is open.</small>
              )}
              {cautions.length > 0 && <small class="caution">{cautions.join(' ')}</small>}
              <DisputesNote form={result.analysis.definition.formId} rows={result.rows} onApproved={loading.reload} />
              {others.slice(0, MOST_OTHERS).map((other) => (
                <a class="other-result" href={link('analyses', other.analysisId)}>
                  <span class="grow">
                    <b>{other.cells[0]!.lines.join(' · ')}</b>
                    <small class="block">{effectLinesOf(other).join(' ')}</small>
                  </span>
                  <Diamond row={other} />
                  <Certainty row={other} />
                </a>
              ))}
            </>
          )
        }
      </Loaded>
    </section>
  );
}
