import { Checkboxes } from '../answers/inputs';
import { QuoteField } from '../quotes/quote-field';
import { Choice } from '../../ui/controls';
import { toggled } from '../../rules/format';
import type { Ballot } from './ballot';

/** `voterOfReason` names whoever gave a reason, for the person who resolves their conflict. */
type Props = { ballot: Ballot; voterOfReason?: (reason: string) => string | undefined };

/** The reason and the quotes for an exclusion, and the note. */
export function BallotFields({
  ballot: { profile, subject, isSending, entered, enter, fields },
  voterOfReason,
}: Props) {
  const { exclusionReasons = [], reasonRequired } = profile.definition ?? {};
  const { reason, notes } = entered;
  const subReasons = entered.subReasons ?? [];
  const details = exclusionReasons.find(({ id }) => id === reason)?.subReasons;
  return (
    <fieldset class="stack ballot-fields" data-unguarded disabled={isSending} ref={fields} tabIndex={-1}>
      {exclusionReasons.length > 0 && (
        <fieldset class="stack tight">
          <legend>
            Reason for exclusion <small>{reasonRequired ? 'required' : 'optional'}</small>
          </legend>
          {exclusionReasons.map(({ id, label }, index) => (
            <Choice
              type="radio"
              name="reason"
              checked={id === reason}
              onChange={() => enter({ reason: id, subReasons: [] })}
            >
              <span>
                {label}
                {voterOfReason?.(id) && <small> · {voterOfReason(id)}</small>}
              </span>{' '}
              {index < 9 && <kbd>{index + 1}</kbd>}
            </Choice>
          ))}
        </fieldset>
      )}
      {details?.[0] && (
        <Checkboxes
          options={details}
          chosen={subReasons}
          onToggle={(id) => enter({ subReasons: toggled(subReasons, id) })}
        />
      )}
      <QuoteField key={subject} quotes={entered.quotes ?? []} onChange={(quotes) => enter({ quotes })}>
        Add quote for exclusion <kbd aria-hidden>Q</kbd>
      </QuoteField>
      <label class="field">
        <strong>
          Note <kbd aria-hidden>N</kbd>
        </strong>
        <textarea
          rows={1}
          value={notes ?? ''}
          onInput={(event) => enter({ notes: event.currentTarget.value })}
          onKeyDown={(event) => event.key === 'Escape' && fields.current?.focus({ preventScroll: true })}
        />
      </label>
    </fieldset>
  );
}
