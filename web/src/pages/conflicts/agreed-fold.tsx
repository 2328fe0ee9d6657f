import { count } from '../../rules/format';
import { Icon } from '../../ui/icon';
import type { Differences } from './differences';

type Props = { differences: Differences; isOpen: boolean; onToggle: () => void };

/** Unfolds the form, in which every final answer can be read and changed. */
export function AgreedFold({ differences, isOpen, onToggle }: Props) {
  const { candidates, rows } = differences;
  const agreed = rows.filter((row) => row.agreed);
  const remarks = candidates.flatMap((candidate) => {
    const unasked = agreed.filter(({ notAsked }) => notAsked?.includes(candidate)).length;
    const who = differences.who(candidate);
    return unasked > 0 ? `${who} ${who === 'You' ? 'were' : 'was'} not asked for ${unasked} of them` : [];
  });
  const verb = agreed.length === 1 ? ' agrees' : ' agree';
  return (
    <button type="button" class="agreed-fold" aria-expanded={isOpen} onClick={onToggle}>
      <Icon name={isOpen ? 'down' : 'right'} />
      <b>
        {agreed.length === 0 ? 'The whole form' : count(agreed.length, 'answer') + (candidates.length > 1 ? verb : '')}
      </b>
      <small>{remarks.join('. ')}</small>
    </button>
  );
}
