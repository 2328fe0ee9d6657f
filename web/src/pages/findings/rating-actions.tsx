import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { nameOf, useMembers } from '../../components/members/members';
import { Button } from '../../ui/controls';
import { explainStale } from '../../api/failure';

type Props = { table: string; row: Schemas['GradeRowView']; onRate: () => void };

export function RatingActions({ table, row: { id, outcome, state, rating, result }, onRate }: Props) {
  const { api, me, archived } = useProject();
  const members = useMembers();
  const mayConfirm = rating && result && state === 'current' && !rating.confirmedBy && rating.actorId !== me;
  const confirm = () =>
    api
      .post(
        '/grade-tables/{table}/confirm',
        { table },
        { rowId: id, baseVersion: rating!.version, resultId: result!.id },
      )
      .catch(explainStale);
  return (
    <>
      {rating && (
        <small>
          By {nameOf(rating.actorId, members)}
          {state === 'current' && rating.confirmedBy && `, confirmed by ${nameOf(rating.confirmedBy, members)}`}
        </small>
      )}
      {!archived && (rating ?? result) && (
        <div>
          <button
            type="button"
            class={state === 'current' ? undefined : 'primary'}
            aria-label={`${rating ? 'Review' : 'Rate'} ${outcome}`}
            onClick={onRate}
          >
            {rating ? 'Review' : 'Rate'}
          </button>
        </div>
      )}
      {!archived && mayConfirm && <Button onClick={confirm}>Confirm</Button>}
    </>
  );
}
