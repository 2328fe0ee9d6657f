import { useEffect } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import type { LiveForm } from '../../components/answers/use-form';
import { readChecks } from '../../components/checks/use-checks';
import { Note } from '../../ui/layout';

/** Repeats the finding that led here, and shows the table of its outcome unless the user has begun. */
export function FindingNote({ id, form }: { id: string; form: LiveForm }) {
  const { api } = useProject();
  // With the key of the Checks page, that page would open with the findings from before the correction.
  const checks = useRead(['finding', id], () => readChecks(api));
  const { detail, outcome } = checks.value?.findings.find((finding) => [finding.key, finding.id].includes(id)) ?? {};
  async function show() {
    await form.drawWhole();
    if (document.activeElement?.matches('input, select, textarea')) return;
    [...document.querySelectorAll('table[aria-label]')]
      .find((table) => table.ariaLabel === outcome)
      ?.scrollIntoView({ block: 'center' });
  }
  useEffect(() => void (outcome && show()), [outcome]);
  return detail ? <Note tone="warn">{detail}</Note> : null;
}
