import { useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { Field, Form } from '../../../ui/controls';
import type { ViewProps } from '../syntheses/kind';
import { scriptOf, withTexts } from './run';

type Part = 'method' | 'text';
/** `base` is the stored text that was shown when the typing began. */
type Edits = Partial<Record<Part, { base: string; typed: string }>>;

export function TextTab({ result, update }: ViewProps) {
  const { archived } = useProject();
  const { definition } = result.synthesis;
  const script = scriptOf(definition);
  const [edits, setEdits] = useState<Edits>({});
  const [isSaved, setSaved] = useState(false);
  const stored = (part: Part) => script[part] ?? '';
  const shown = (part: Part) => edits[part]?.typed ?? stored(part);

  async function save() {
    const contested = (['method', 'text'] as const).find((part) => edits[part] && edits[part].base !== stored(part));
    if (contested) {
      setEdits({ ...edits, [contested]: { base: stored(contested), typed: shown(contested) } });
      throw new Error(`Not saved, because somebody changed it to “${stored(contested)}”. Save again to replace that.`);
    }
    await update(
      withTexts(definition, { method: shown('method').trim() || undefined, text: shown('text').trim() || undefined }),
    );
    setEdits({});
    setSaved(true);
  }

  const field = (part: Part, label: string, hint: string) => (
    <Field label={label} hint={hint}>
      <textarea
        rows={part === 'text' ? 5 : 3}
        maxLength={4000}
        readOnly={archived}
        value={shown(part)}
        onInput={({ currentTarget: { value } }) =>
          setEdits((before) => ({ ...before, [part]: { base: before[part]?.base ?? stored(part), typed: value } }))
        }
      />
    </Field>
  );
  const fields = (
    <>
      {field('method', 'Method', 'The program, its version and the model, for the manuscript’s methods.')}
      {field(
        'text',
        'Result',
        'For the manuscript’s results. Leave out the numbers: the paper’s values follow it, and stay current.',
      )}
    </>
  );
  if (archived) return <div class="stack run-text">{fields}</div>;
  return (
    <div class="stack tight run-text">
      <Form submit="Save the text" onSubmit={save} onInput={() => setSaved(false)}>
        {fields}
      </Form>
      <small role="status">{isSaved && 'Saved'}</small>
    </div>
  );
}
