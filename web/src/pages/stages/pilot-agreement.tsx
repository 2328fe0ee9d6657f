import { useGet } from '../../api/query';
import { fixed } from '../../rules/rounding';

/** Nothing until two people have voted on a record. */
export function PilotAgreement({ profile }: { profile: string }) {
  const {
    items = 0,
    percentAgreement,
    pairs = [],
    fleissKappa,
  } = useGet('/profiles/{profile}/agreement', { profile }).value ?? {};
  if (items === 0) return null;
  const pair = pairs.length === 1 ? pairs[0] : undefined;
  const same = pair?.cells.reduce((sum, { first, second, n }) => sum + (first === second ? n : 0), 0);
  // The same statistic as in the methods.
  const kappa = pair ? pair.cohenKappa : fleissKappa;
  return (
    <div class="pilot-figures">
      <p>
        <b>{pair ? `${same} of ${items}` : `${Number(percentAgreement)}%`}</b>{' '}
        <small>{pair ? 'records got the same vote' : 'of the pairs of votes agree'}</small>
      </p>
      {kappa && (
        <p>
          <b>{fixed(Number(kappa), 2)}</b> <small>kappa: agreement beyond chance</small>
        </p>
      )}
    </div>
  );
}
