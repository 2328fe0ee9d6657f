import { useState } from 'preact/hooks';
import { measureOf } from '../../../rules/analysis';
import { Button, Choice } from '../../../ui/controls';
import { CHANGE_DIRECTIONS, changesChange, type Direction } from '../definition';
import { useUpdate, type StudyProps } from '../result/use-result';

const asksDirection = (study: StudyProps['study']) =>
  [study, ...study.obstacles].some(({ reason }) => reason === 'unknownChange');

/** Which way a study's changes from baseline run. Shown while it is unknown, and to correct it afterwards. */
export function ChangeDirection({ result, study }: StudyProps) {
  const update = useUpdate(result);
  const [isForAll, setForAll] = useState(false);
  const { definition } = result.analysis;
  const stated = definition.changes?.find(({ studyId }) => studyId === study.id)?.better;
  const isAsked = asksDirection(study);
  const othersAsk = result.studies.some((other) => other !== study && asksDirection(other));
  const hasChanges =
    measureOf(definition).changeScores === 'mixed' && result.rows.some((row) => row.studyId === study.id && row.change);
  if (measureOf(definition).isNormalised || (!isAsked && !stated && !hasChanges)) return null;
  const state = (better?: Direction) =>
    update(changesChange(definition, better, better && isForAll ? undefined : study.id));
  return (
    <div class="row tight" role="group" aria-label="Direction of its changes">
      {stated ? (
        <>
          <span>{CHANGE_DIRECTIONS[stated]}.</span>
          <Button kind="quiet" onClick={() => state()}>
            Forget this
          </Button>
        </>
      ) : (
        (['lower', 'higher'] as const).map((better) => (
          <Button onClick={() => state(better)}>{CHANGE_DIRECTIONS[better]}</Button>
        ))
      )}
      {isAsked && othersAsk && (
        <Choice checked={isForAll} onChange={() => setForAll(!isForAll)}>
          For all such studies
        </Choice>
      )}
      {isAsked && (
        <small>If less pain is printed as −8, lower is better. If it is an improvement of 8, higher is.</small>
      )}
    </div>
  );
}
