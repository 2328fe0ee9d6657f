// The subgroups by which the review analyses an outcome. Their names often have commas, so each has a line.
import { useState } from 'preact/hooks';
import { Field } from '../../ui/controls';
import { parseSubgroups } from './listed-outcome';

type Props = { subgroups: string[]; onChange: (subgroups?: string[]) => void };

export function SubgroupsField({ subgroups, onChange }: Props) {
  // Empty lines stay: a box that shrank on blur would move the button that is being clicked.
  const [typed, setTyped] = useState('');
  const listed = subgroups.join('\n');

  function enter(text: string) {
    const names = parseSubgroups(text);
    setTyped(text);
    onChange(names.length > 0 ? names : undefined);
  }

  return (
    <details class="listed-subgroups">
      <summary>Subgroups{subgroups.length > 0 && ` (${subgroups.length})`}</summary>
      <Field label="Subgroups, one on each line" hint="Reviewers are offered these in its table.">
        <textarea
          rows={3}
          value={parseSubgroups(typed).join('\n') === listed ? typed : listed}
          onInput={(event) => enter(event.currentTarget.value)}
        />
      </Field>
    </details>
  );
}
