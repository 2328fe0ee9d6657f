import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Pips } from '../../components/grade/pips';
import { nameOf, useMembers } from '../../components/members/members';
import { Button } from '../../ui/controls';
import { explainStale } from '../../api/failure';
import { stepsText } from './domains';

type Props = {
  table: string;
  row: Schemas['GradeRowView'];
  /** It is the first that waits for a rating. */
  isNext: boolean;
  onRate: () => void;
};

export function RatingCell({ table, row, isNext, onRate }: Props) {
  const { id, outcome, state, rating, result, certainty, certaintyText } = row;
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
  const look = rating ? `badge ${state === 'current' ? 'rated' : 'warn'}` : undefined;
  const level = (
    <>
      {state === 'current' && <Pips certainty={certainty} />}
      {certaintyText}
    </>
  );
  return (
    <>
      {!archived && (rating ?? result) ? (
        <button
          type="button"
          class={look ?? (isNext ? 'primary' : undefined)}
          aria-label={rating ? `Review ${outcome}: ${certaintyText}` : `Rate ${outcome}`}
          onClick={onRate}
        >
          {rating ? level : 'Rate'}
        </button>
      ) : (
        <span class={look ?? 'muted'}>{level}</span>
      )}
      {rating && state === 'current' && stepsText(rating.judgement).map((text) => <small>{text}</small>)}
      {rating && (
        <small>
          By {nameOf(rating.actorId, members)}
          {state === 'current' && rating.confirmedBy && `, confirmed by ${nameOf(rating.confirmedBy, members)}`}
        </small>
      )}
      {!archived && mayConfirm && <Button onClick={confirm}>Confirm</Button>}
    </>
  );
}
