// A comparison that was opened from an analysis or a finding, to correct one answer.
import { useEffect } from 'preact/hooks';
import { useProject } from '../../api/context';
import { focusIn } from '../../components/answers/table/focus';
import type { LiveForm } from '../../components/answers/use-form';
import { showPassage } from '../../components/viewer/passage';
import { passageOf } from '../../rules/quote';
import { keyOf } from '../../rules/tree';
import { useQueryState } from '../../ui/location';

/** Shows the answer that `?answer=` names, with its quote. Returns the way back to `?analysis=` or `?finding=`. */
export function useCorrection(study: string, form: LiveForm): { href: string; label: string } | undefined {
  const { link } = useProject();
  const [{ analysis, answer, finding }] = useQueryState();
  async function show(answer: string) {
    await form.drawWhole();
    const field = document.querySelector(`[data-cell="${CSS.escape(answer)}"], [data-answer="${CSS.escape(answer)}"]`);
    const quote = form.lastRead.find((each) => keyOf(each) === answer)?.quotes?.[0];
    // In one column, showing the passage would scroll the field out of view.
    if (quote && document.querySelector('.divider')?.checkVisibility()) showPassage(passageOf(quote));
    field?.closest('details')?.setAttribute('open', '');
    field?.scrollIntoView({ block: 'center' });
    focusIn(field, 'input, select, textarea');
  }
  useEffect(() => void (answer && show(answer)), [answer]);
  if (analysis) return { href: link('analyses', `${analysis}?study=${study}`), label: 'Back to the plot' };
  return finding ? { href: link('checks'), label: 'Back to the checks' } : undefined;
}
