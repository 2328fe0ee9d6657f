import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { fixOf, type Finding } from '../../rules/finding-kinds';
import { Button } from '../../ui/controls';
import { LinkReportsDialog } from './link-reports-dialog';

type Props = { finding: Finding; stage?: string; isNext: boolean };

/** A row's one button. It leads to the fix, or reopens a dismissed finding. */
export function FixButton({ finding, stage, isNext }: Props) {
  const { api, link, hasRole, archived } = useProject();
  const [isLinking, setLinking] = useState(false);
  const mayDecide = hasRole('admin') && !archived;
  if (finding.accepted)
    return mayDecide ? (
      <Button onClick={() => api.post('/checks/reopen', {}, { findingId: finding.id })}>Reopen</Button>
    ) : null;
  const fix = fixOf(finding, stage);
  if (!fix) return null;
  if (fix.needsAdmin && !hasRole('admin')) return <small>An administrator can fix this</small>;
  if (fix.path)
    return (
      <a class={isNext ? 'button primary' : 'button'} href={link(fix.path)}>
        {fix.label}
      </a>
    );
  if (archived) return null;
  return (
    <>
      <Button kind={isNext ? 'primary' : undefined} onClick={() => setLinking(true)}>
        {fix.label}
      </Button>
      {isLinking && <LinkReportsDialog reports={finding.studies} onClose={() => setLinking(false)} />}
    </>
  );
}
