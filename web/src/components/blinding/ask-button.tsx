import { useProject } from '../../api/context';
import { consequencesOfAsking, type Scope } from '../../rules/blinding';
import { Button } from '../../ui/controls';

export type AskProps = Scope & { onAsked?: () => unknown };

/** Asks to see colleagues' work, after saying what that does to the methods. */
export function AskButton({ stage, study, onAsked }: AskProps) {
  const { api, stages, hasRole } = useProject();
  const name = `“${stages.find(({ id }) => id === stage)?.name}”`;
  const [label, subject] = study
    ? ['this study', `on this study in ${name}`]
    : stage
      ? ['this stage', `on every study in ${name}`]
      : ['all work', 'in every stage'];

  async function ask() {
    await api.post('/disclosures', {}, stage ? { stage, study } : { wholeProject: true });
    await onAsked?.();
  }

  return (
    <Button
      confirm={`See your colleagues’ work ${subject}?`}
      consequences={consequencesOfAsking({ study }, hasRole('reviewer'))}
      onClick={ask}
    >
      Ask to see {label}
    </Button>
  );
}
