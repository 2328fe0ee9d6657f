import { useEffect } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { readChecks } from '../../components/checks/use-checks';
import { Note } from '../../ui/layout';

/** Repeats the finding that led here, and shows the table that it names unless the user has begun. */
export function FindingNote({ id }: { id: string }) {
  const { api } = useProject();
  // With the key of the Checks page, that page would open with the findings from before the correction.
  const checks = useRead(['finding', id], () => readChecks(api));
  const detail = checks.value?.findings.find((finding) => finding.id === id)?.detail;
  useEffect(() => {
    if (document.activeElement?.matches('input, select, textarea')) return;
    [...document.querySelectorAll('table[aria-label]')]
      .find((table) => detail?.includes(table.ariaLabel!))
      ?.scrollIntoView({ block: 'center' });
  }, [detail]);
  return detail ? <Note tone="warn">{detail}</Note> : null;
}
