import { useMayEdit } from '../use-may-edit';
import { runsOf, type Profile } from './criteria';

const textOf = ({ definition }: Profile) => definition?.criteria?.trim() ?? '';
const reasonsOf = ({ definition }: Profile) => definition?.exclusionReasons?.map(({ label }) => label) ?? [];

/** The published criteria of a chain. Its stages are named only if the review has more than one text. */
export function CriteriaText({ chain, isOnly }: { chain: Profile[]; isOnly: boolean }) {
  const mayEdit = useMayEdit();
  const runs = runsOf(chain, (a, b) => textOf(a) === textOf(b));
  const absent = mayEdit ? (
    <span class="gap">Add the eligibility criteria</span>
  ) : (
    <span class="muted">Not stated.</span>
  );
  return (
    <>
      {runs.map((run) => {
        const reasons = [...new Set(run.flatMap(reasonsOf))];
        return (
          <div key={run[0]!.id}>
            {(runs.length > 1 || !isOnly) && <h3>{run.map(({ name }) => name).join(', ')}</h3>}
            <p class="lines">{textOf(run[0]!) || absent}</p>
            {reasons.length > 0 && <p class="muted">Reasons for exclusion: {reasons.join('; ')}.</p>}
          </div>
        );
      })}
    </>
  );
}
