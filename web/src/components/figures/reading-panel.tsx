import { useLayoutEffect, useState } from 'preact/hooks';
import { roundedAt } from '../../rules/chart';
import type { LiveForm } from '../answers/use-form';
import { FigureMarks } from '../viewer/figure-marks';
import type { OpenPdf } from '../viewer/open-pdf';
import { Magnifier } from './magnifier';
import { FigureReading } from './reading';
import { ReadingFields } from './reading-fields';
import { useMarking, type Act } from './use-marking';
import type { FindTarget } from './use-target';
import { MarkError } from './whiskers';

type Props = { form: LiveForm; pdf: OpenPdf; find?: FindTarget; disabled: boolean };

export function ReadingPanel({ form, pdf, find, disabled }: Props) {
  const [reading, setReading] = useState(() => new FigureReading(form, pdf.sha256));
  const [{ problem }, setResult] = useState<{ problem?: string }>({});
  const act: Act = (change) => {
    try {
      if (disabled) throw new MarkError('The form cannot be changed at the moment.');
      change();
      setResult({});
    } catch (error) {
      if (!(error instanceof MarkError)) throw error;
      setResult({ problem: error.message });
    }
  };
  const magnified = useMarking(pdf, reading, act);
  useLayoutEffect(() => act(() => reading.startAt(find)), [find]);
  useLayoutEffect(() => pdf.panelSlot.parentElement!.scrollIntoView({ block: 'nearest' }), []);
  const { axis, marks, page, next, thirdTick } = reading;
  const figures = [{ ...axis, marks }, ...(thirdTick ? [{ ...axis, ticks: [thirdTick], marks: [] }] : [])];

  /** Goes on at the same row, but asks about the whiskers again. */
  function startAgain() {
    const fresh = new FigureReading(form, pdf.sha256);
    fresh.position = { ...reading.position, whiskers: undefined, points: [] };
    setReading(fresh);
  }

  const button = (label: string, isPossible: unknown, change: () => void) => (
    <button type="button" class="quiet" disabled={!isPossible} onClick={() => act(change)}>
      {label}
    </button>
  );
  return (
    <div class="figure-panel" role="group" aria-label="Read a figure" data-unguarded>
      <ReadingFields reading={reading} act={act} />
      <div class="figure-step">
        <div class="figure-prompt">
          <p role="status">
            <b class={problem && 'error'}>{problem ?? next.prompt}</b>{' '}
            {next.asksForScale ? (
              <small>
                Or check “Logarithmic”, or say: {button('It is linear', true, () => (reading.statedScale = 'linear'))}
              </small>
            ) : (
              <small class={reading.warning && 'caution'}>
                {reading.warning ?? (reading.lastPoint && 'The arrow keys move the last mark.')}
              </small>
            )}
          </p>
        </div>
        {button('Undo', axis.ticks[0], () => reading.undo())}
        {button('Skip', next.slot, () => reading.skip())}
        {button('New axis', axis.ticks[0], startAgain)}
      </div>
      {page && <FigureMarks view={pdf.view} page={page} figures={figures.map((figure) => ({ figure }))} />}
      <Magnifier
        view={pdf.view}
        at={magnified}
        label={
          magnified && magnified.page === page && reading.isCalibrated ? roundedAt(axis, magnified.point) : undefined
        }
      />
    </div>
  );
}
