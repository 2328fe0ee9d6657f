// The reading tips and search terms of a tool's items, one item at a time.
import { useState } from 'preact/hooks';
import type { ShippedTool } from '../../../rules/appraisal';
import { GUIDE_LIMITS, guideOf, shippedGuide, textsOf, type GuideTexts } from '../../../rules/reading-guide';
import type { Question } from '../../../rules/tree';
import { Button, Field } from '../../../ui/controls';

/** By the id of the item. */
export type TypedGuides = Map<string, GuideTexts>;

type Props = {
  items: Question[];
  catalogue: ShippedTool[];
  typed: TypedGuides;
  onChange: (typed: TypedGuides) => void;
};

export function GuideFields({ items, catalogue, typed, onChange }: Props) {
  const [chosen, setChosen] = useState(0);
  const item = items[chosen]!;
  const texts = typed.get(item.id) ?? textsOf(guideOf(item, catalogue));
  const shipped = textsOf(shippedGuide(item.id, catalogue));
  const set = (changes: Partial<GuideTexts>) => onChange(new Map(typed).set(item.id, { ...texts, ...changes }));
  return (
    <details>
      <summary>Reading tips and search terms</summary>
      <div class="stack">
        <Field label="For the item">
          <select value={chosen} onChange={(event) => setChosen(Number(event.currentTarget.value))}>
            {items.map(({ label }, at) => (
              <option value={at}>{label}</option>
            ))}
          </select>
        </Field>
        <Field
          label="Reading tips"
          hint={`One a line: up to ${GUIDE_LIMITS.tips}, of ${GUIDE_LIMITS.tipLength} characters each. Reviewers do not answer them.`}
        >
          <textarea rows={4} value={texts.tips} onInput={(event) => set({ tips: event.currentTarget.value })} />
        </Field>
        <Field
          label="Search terms"
          hint={`Up to ${GUIDE_LIMITS.terms} words or phrases, separated by commas. “blind*” also finds “blinded”.`}
        >
          <textarea rows={4} value={texts.terms} onInput={(event) => set({ terms: event.currentTarget.value })} />
        </Field>
        {shipped.tips && (
          <div class="row">
            <Button kind="quiet" onClick={() => set(shipped)}>
              Restore the original tips and terms
            </Button>
          </div>
        )}
      </div>
    </details>
  );
}
