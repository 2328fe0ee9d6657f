// The options of an appraisal item, each with what it counts as and its points.
import { countsAs } from '../../../rules/appraisal';
import type { Option } from '../../../rules/tree';
import { provisionalId } from '../edit';
import { JudgementSelect } from './judgement-select';

type Props = {
  title: string;
  options: Option[];
  hasPoints: boolean;
  /** A label then says nothing about the risk of bias: "High" may be a high quality. */
  ratesQuality: boolean;
  onChange: (options: Option[]) => void;
};

export function RatedOptions({ title, options, hasPoints, ratesQuality, onChange }: Props) {
  const set = (option: Option, changes: Partial<Option>) =>
    onChange(options.map((other) => (other === option ? { ...option, ...changes } : other)));
  return (
    <fieldset class="stack tight">
      <legend>
        {title} <small>Each with the risk of bias that it counts as{hasPoints && ', and its points'}.</small>
      </legend>
      {options.map((option, at) => {
        const name = `Option ${at + 1}`;
        const judgement = ratesQuality ? option.rating?.countsAs : countsAs(option);
        return (
          <div key={option.id} class="rating-row">
            <input
              aria-label={name}
              required
              maxLength={100}
              value={option.label}
              onInput={(event) => set(option, { label: event.currentTarget.value })}
            />
            <JudgementSelect
              label={`${name} counts as`}
              value={judgement}
              onChange={(value) => set(option, { rating: { ...option.rating, countsAs: value } })}
            />
            {hasPoints && (
              <input
                class="short"
                type="number"
                min={0}
                max={100}
                aria-label={`${name}: points`}
                disabled={!judgement || judgement === 'notApplicable'}
                value={option.rating?.points ?? 0}
                onInput={({ currentTarget: { value } }) =>
                  set(option, { rating: { countsAs: judgement!, points: Number(value) || undefined } })
                }
              />
            )}
            <button
              type="button"
              class="quiet"
              aria-label={`Remove option ${at + 1}`}
              disabled={options.length === 1}
              onClick={() => onChange(options.filter((other) => other !== option))}
            >
              ×
            </button>
          </div>
        );
      })}
      <div>
        <button type="button" onClick={() => onChange([...options, { id: provisionalId(), label: '' }])}>
          Add an option
        </button>
      </div>
    </fieldset>
  );
}
