import type { ComponentChildren } from 'preact';
import { Field } from '../../ui/controls';
import { stepLabel, type Domain, type Step } from './domains';

type Props = {
  domain: Domain;
  step?: Partial<Step>;
  facts?: string[];
  onChange: (change: Partial<Step>) => void;
  /** A colleague's other judgement. */
  conflict?: ComponentChildren;
  /** More beside the facts. */
  children?: ComponentChildren;
};

export function DomainFields({ domain, step, facts = [], onChange, conflict, children }: Props) {
  const levels = step?.levels ?? (domain.raises ? 0 : undefined);
  return (
    <fieldset class="grade-domain">
      <legend>{domain.title}</legend>
      <div class="columns">
        <div class="stack">
          <small>{domain.help}</small>
          <div class="row tight">
            {Array.from({ length: domain.most + 1 }, (_, each) => (
              <label key={each} class="choice">
                <input
                  type="radio"
                  name={domain.id}
                  required
                  checked={levels === each}
                  onChange={() => onChange({ levels: each })}
                />
                <span>{stepLabel(domain, each)}</span>
              </label>
            ))}
          </div>
          <Field label={levels ? 'Reason, for the footnote' : 'Footnote (optional)'}>
            <textarea
              rows={2}
              maxLength={600}
              required={!!levels}
              value={step?.reason ?? ''}
              onInput={(event) => onChange({ reason: event.currentTarget.value })}
            />
          </Field>
          {conflict}
        </div>
        {facts.length > 0 && (
          <div class="grade-facts">
            <ul>
              {facts.map((fact) => (
                <li key={fact}>{fact}</li>
              ))}
            </ul>
            {children}
          </div>
        )}
      </div>
    </fieldset>
  );
}
