// The subgroups by which the review analyses an outcome. Their names often have commas, so each has a line.
import { useState } from 'preact/hooks';
import { Field } from '../../ui/controls';
import { parseSubgroups } from './listed-outcome';

type Props = { subgroups: string[]; onChange: (subgroups?: string[]) => void };

export function SubgroupsField({ subgroups, onChange }: Props) {
  // Kept while the box has the focus, or a new line would vanish as it is typed.
  const [typed, setTyped] = useState<string>();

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
          value={typed ?? subgroups.join('\n')}
          onInput={(event) => enter(event.currentTarget.value)}
          onBlur={() => setTyped(undefined)}
        />
      </Field>
    </details>
  );
}
