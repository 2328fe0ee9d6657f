import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { useNavigate } from '../../ui/hooks';

type Props = { stage: string; study: string; consensus: Schemas['RecordedConsensus'] };

/** Reopens the consensus that a colleague recorded, and goes to the difference. */
export function ReopenButton({ stage, study, consensus: { decisionId, formId, goldId } }: Props) {
  const { api, link } = useProject();
  const navigate = useNavigate();
  const options = { label: 'Reopen a consensus', refresh: false };

  async function reopenVotes(baseDecision: string) {
    await api.post(
      '/stages/{stage}/studies/{study}/adjudication/withdraw',
      { stage, study },
      { baseDecision },
      options,
    );
    navigate(link('adjudicate', stage, study));
  }

  async function reopenAnswers(form: string, baseGold: string) {
    const request = { baseGold, reason: 'The consensus was reopened.', keepResolution: true };
    await api.post('/studies/{study}/forms/{form}/gold/retract', { study, form }, request, options);
    navigate(link('reconcile', stage, study));
  }

  return (
    <Button onClick={() => (decisionId ? reopenVotes(decisionId) : reopenAnswers(formId!, goldId!))}>Reopen</Button>
  );
}
