import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { useNavigate } from '../../ui/hooks';

type Props = { stage: string; study: string; decision: string; onUndone?: () => unknown };

/** Reopens a settled conflict, and by default goes to it. */
export function UndoButton({ stage, study, decision, onUndone }: Props) {
  const { api, link } = useProject();
  const navigate = useNavigate();
  async function undo() {
    await api.post(
      '/stages/{stage}/studies/{study}/adjudication/withdraw',
      { stage, study },
      { baseDecision: decision },
      { refresh: false },
    );
    if (onUndone) await onUndone();
    else navigate(link('adjudicate', stage, study));
  }
  return <Button onClick={undo}>Undo</Button>;
}
