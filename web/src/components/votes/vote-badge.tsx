import { words } from '../../rules/format';
import { Badge } from '../../ui/layout';
import { choiceOf, type Decision } from '../../rules/vote';

const TONES = { include: 'good', maybe: 'warn', exclude: 'bad' } as const;

export function VoteBadge({ vote }: { vote: Pick<Decision, 'decision' | 'unsure'> }) {
  const choice = choiceOf(vote);
  return <Badge tone={TONES[choice]}>{words(choice)}</Badge>;
}
