import { useProject } from '../../api/context';
import { ChainCriteria } from './criteria/chain-criteria';
import { chainsOf, type Profile } from './criteria/criteria';

export function Eligibility({ profiles }: { profiles: Profile[] }) {
  const chains = chainsOf(profiles, useProject().stages);
  if (chains.length === 0) return <p class="muted">No stage screens studies.</p>;
  return (
    <>
      {chains.map((chain) => (
        <ChainCriteria key={chain.map(({ id }) => id).join()} chain={chain} isOnly={chains.length === 1} />
      ))}
    </>
  );
}
