// What the reviewer says about the figure: its axis, its whiskers and the times of a series.
import { Choice } from '../../ui/controls';
import { NumberInput } from '../answers/number-input';
import type { FigureReading } from './reading';
import type { Act } from './use-marking';
import { WHISKERS, whiskersOf } from './whiskers';

export function ReadingFields({ reading, act }: { reading: FigureReading; act: Act }) {
  const { target, whiskers, values, baseline, isBeingCorrected } = reading;
  const { logarithmic } = reading.axis;
  const tickBox = (label: string, at: number) => (
    <NumberInput label={label} kind="decimal" value={values[at]!} onChange={(text) => act(() => (values[at] = text))} />
  );
  return (
    <>
      <div class="row tight">
        <fieldset class="row tight" aria-label="Axis" disabled={reading.isInUse}>
          <small>Ticks</small>
          {tickBox('First tick', 0)}
          {tickBox('Second tick', 1)}
          {/* Always there, so that the row does not wrap anew between two clicks. */}
          <div class={reading.thirdTick ? undefined : 'optional-tick'}>{tickBox('Third tick', 2)}</div>
          <Choice
            checked={logarithmic}
            onChange={() => act(() => (reading.statedScale = logarithmic ? 'linear' : 'logarithmic'))}
          >
            Logarithmic
          </Choice>
          <Choice checked={Boolean(baseline)} onChange={() => act(() => reading.setTilted(!baseline))}>
            Tilted
          </Choice>
        </fieldset>
        <button
          type="button"
          class="quiet correct-axis"
          disabled={!isBeingCorrected && !reading.isInUse}
          onClick={() => act(() => (isBeingCorrected ? reading.fillAgain() : reading.correctAxis()))}
        >
          {isBeingCorrected ? 'Fill in again' : 'Correct axis'}
        </button>
      </div>
      {target && (
        <div class="row tight" role="group" aria-label="Whiskers">
          <small>Whiskers</small>
          {whiskersOf(target.question).map((kind) => (
            <button
              type="button"
              aria-pressed={kind === whiskers}
              onClick={() => act(() => reading.chooseWhiskers(kind))}
            >
              {WHISKERS[kind].label}
            </button>
          ))}
        </div>
      )}
      {target?.times && (
        <label class="row tight">
          <small>Times</small>
          <input
            class="grow"
            placeholder="0, 7, 14"
            value={reading.position.times}
            onInput={({ currentTarget }) => act(() => reading.setTimes(currentTarget.value))}
          />
        </label>
      )}
    </>
  );
}
