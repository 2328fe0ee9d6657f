import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { isAcceptable, type FoldedFinding } from '../../rules/findings';
import { Button } from '../../ui/controls';
import { ReasonDialog } from '../../ui/reason-dialog';

/** The usual reasons to dismiss a finding, which need no typing. */
const CONFIRMATIONS: Record<string, { label: string; reason: string }> = {
  goldDiffers: { label: 'The final answer is right', reason: 'The final answer is a correction.' },
  notInQuote: { label: 'I checked the number', reason: 'The number was checked against the paper.' },
  likelySlip: { label: 'I checked the numbers', reason: 'The numbers were checked against the paper.' },
};

/** `of` tells the buttons of a page apart. */
export function DismissButton({ finding, of }: { finding: FoldedFinding; of: string }) {
  const { api, hasRole, archived } = useProject();
  const [isAsking, setAsking] = useState(false);
  if (!hasRole('admin') || archived || finding.accepted || finding.analysisCount || !isAcceptable(finding)) return null;
  const dismiss = (reason: string) => api.post('/checks/accept', {}, { findingId: finding.id, reason });
  const confirmation = finding.studyCount === 1 && CONFIRMATIONS[finding.kind];
  return (
    <>
      <button type="button" class="quiet dismiss" aria-label={`Dismiss ${of}`} onClick={() => setAsking(true)}>
        Dismiss
      </button>
      {isAsking && (
        <ReasonDialog
          title="Dismiss this problem"
          about="Dismissing changes no result. The problem opens again if its facts change."
          submit="Dismiss it"
          onSubmit={dismiss}
          onClose={() => setAsking(false)}
        >
          <p class="muted">{of}</p>
          {confirmation && (
            <div class="row">
              <Button onClick={() => dismiss(confirmation.reason).then(() => setAsking(false))}>
                {confirmation.label}
              </Button>
            </div>
          )}
        </ReasonDialog>
      )}
    </>
  );
}
