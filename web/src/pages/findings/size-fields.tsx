import type { ComponentChildren } from 'preact';
import { SIZES, type Judgement } from './domains';

type Props = {
  size: Judgement['size'];
  facts?: string[];
  onChange: (size: string) => void;
  /** A colleague's other choice. */
  conflict?: ComponentChildren;
};

export function SizeFields({ size, facts = [], onChange, conflict }: Props) {
  return (
    <fieldset class="grade-domain">
      <legend>Size of the effect</legend>
      <div class="columns">
        <div class="stack">
          <small>How much would a difference of this size matter? Judge the estimate, not its significance.</small>
          <div class="row tight">
            {SIZES.map(([id, label]) => (
              <label key={id} class="choice">
                <input type="radio" name="size" checked={size === id} onChange={() => onChange(id)} />
                <span>{label}</span>
              </label>
            ))}
          </div>
          {conflict}
        </div>
        <div class="grade-facts">
          <ul>
            {facts.map((fact) => (
              <li key={fact}>{fact}</li>
            ))}
          </ul>
        </div>
      </div>
    </fieldset>
  );
}
