import type { Phrases } from './phrases';
import { TextField } from './text-field';

type Props = { phrases: Phrases; compares: boolean; onChange: (next: Partial<Phrases>) => void };

export function PhraseFields({ phrases, compares, onChange }: Props) {
  const field = (part: keyof Phrases, label: string, hint: string) => (
    <TextField
      label={label}
      hint={hint}
      required
      maxLength={130}
      value={phrases[part]}
      onChange={(text = '') => onChange({ [part]: text })}
    />
  );
  return (
    <fieldset class="grade-domain">
      <legend>Words of the conclusion</legend>
      <div class="grade-phrases">
        {compares && field('comparator', 'Comparator in a sentence', 'For the whole table')}
        {compares && field('intervention', 'Intervention in a sentence', 'For the whole table, in the singular')}
        {field('outcome', 'Outcome in a sentence', 'For counts, the event: “death”')}
      </div>
    </fieldset>
  );
}
