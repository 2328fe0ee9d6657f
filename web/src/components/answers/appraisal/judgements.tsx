// A judgement in one click. They are radio buttons, so the arrow keys judge too.
import { useId, useRef, useState } from 'preact/hooks';
import { countsAs, type Judgement } from '../../../rules/appraisal';
import { judgesBias } from '../../../rules/outcome-table';
import type { Option, Question, Value } from '../../../rules/tree';
import { Icon, type IconName } from '../../../ui/icon';
import type { Tone } from '../../../ui/layout';

const LOOKS: Partial<Record<Judgement, [Tone, IconName]>> = {
  low: ['good', 'plus'],
  someConcerns: ['warn', 'minus'],
  moderate: ['warn', 'minus'],
  unclear: ['warn', 'question'],
  high: ['bad', 'cross'],
  serious: ['bad', 'cross'],
  critical: ['bad', 'warning'],
};
const MOST_CHARACTERS = 70;

const lengthOf = (options: Option[]) => options.reduce((sum, { label }) => sum + label.length, 0);

/** Whether the question's options are a row of judgements, outside a table. */
export const isJudgementRow = (question: Question, options: Option[]): boolean =>
  ['boolean', 'choice'].includes(question.kind) &&
  judgesBias(question) &&
  options.length > 0 &&
  lengthOf(options) <= MOST_CHARACTERS;

const isRare = (option: Option) => ['noInformation', 'notApplicable'].includes(countsAs(option)!);
/** In characters. A longer row leaves no room for the domain's name. */
const MOST_UNFOLDED = 30;

type Props = { options: Option[]; value?: Value; proposed?: Option; onChange: (value: Value | undefined) => void };

export function Judgements({ options, value, proposed, onChange }: Props) {
  const name = useId();
  const row = useRef<HTMLDivElement>(null);
  const [isUnfolded, setUnfolded] = useState(lengthOf(options) <= MOST_UNFOLDED);
  const shown = options.filter((option) => isUnfolded || !isRare(option) || [value, proposed?.id].includes(option.id));
  function unfold() {
    setUnfolded(true);
    // The button goes, so the focus moves to the first option that it stood for.
    const first = options.findIndex((option) => !shown.includes(option));
    requestAnimationFrame(() => row.current?.querySelectorAll('input')[first]?.focus());
  }
  return (
    <>
      <div ref={row} class="segments">
        {shown.map((option) => {
          const [tone, icon = 'check'] = LOOKS[countsAs(option)!] ?? [];
          return (
            <label key={option.id} class={`${tone ?? ''} ${option.id === proposed?.id ? 'proposed' : ''}`}>
              <input type="radio" name={name} checked={value === option.id} onChange={() => onChange(option.id)} />
              <Icon name={icon} />
              {option.label}
            </label>
          );
        })}
        {shown.length < options.length && (
          <button type="button" aria-label="More judgements" title="More judgements" onClick={unfold}>
            <Icon name="more" />
          </button>
        )}
      </div>
      {value !== undefined && (
        <button type="button" class="quiet clear" onClick={() => onChange(undefined)}>
          Clear
        </button>
      )}
    </>
  );
}
