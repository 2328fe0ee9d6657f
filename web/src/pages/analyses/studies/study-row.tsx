import { useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { DisputedBadge } from '../../../components/disputes/disputed-badge';
import { Button } from '../../../ui/controls';
import { ReasonDialog } from '../../../ui/reason-dialog';
import { ConversionOffers } from '../conversions/conversion-offers';
import { ConversionSign } from '../conversions/conversion-sign';
import type { Sorting } from '../sorting/sorting';
import { withoutStudy } from '../definition';
import { useUpdate, type StudyProps } from '../result/use-result';
import { ChangeDirection } from './change-direction';
import { OwnHealthyValues } from './healthy-value';
import { ObstacleRemedy } from './obstacle-remedy';
import { ReasonRemedy } from './reason-remedy';
import { ResultChoice } from './result-choice';

export function StudyRow({ result, study, sorting }: StudyProps & { sorting: Sorting }) {
  const { link, archived } = useProject();
  const update = useUpdate(result);
  const [isAsking, setAsking] = useState(false);
  const { id, label, reason, needsAttention } = study;
  const disputed = result.rows.some((row) => row.studyId === id && row.disputed);
  const exclusions = withoutStudy(result.analysis.definition.exclusions, id).filter(
    ({ studyId }) => !study.excludedReportIds?.includes(studyId),
  );
  return (
    <li id={id} class="stack tight analysis-study" tabIndex={-1}>
      <div class="row">
        <p class="grow">
          <a href={link('sources', result.analysis.id, id)}>{label}</a> <DisputedBadge row={{ disputed }} />{' '}
          {needsAttention && !reason && 'In the plot. '}
          {study.explanation}
        </p>
        {!archived && reason === 'excluded' && (
          <Button kind="quiet" onClick={() => update({ exclusions })}>
            Put back
          </Button>
        )}
        {!archived && (needsAttention || !reason) && (
          <Button kind="quiet" onClick={() => setAsking(true)}>
            Leave out…
          </Button>
        )}
      </div>
      {!archived && reason !== 'excluded' && (
        <div class="row inline">
          {study.obstacles.map((obstacle) => (
            <ObstacleRemedy
              key={obstacle.reason + obstacle.name}
              result={result}
              study={study}
              sorting={sorting}
              {...obstacle}
            />
          ))}
          <ChangeDirection result={result} study={study} />
          <OwnHealthyValues result={result} study={study} />
          <ConversionSign result={result} study={study} />
          <ConversionOffers result={result} study={study} />
          <ResultChoice result={result} study={study} />
          <ReasonRemedy result={result} study={study} />
        </div>
      )}
      {isAsking && (
        <ReasonDialog
          title={`Leave out ${label}`}
          about="The study stays in the review and in other analyses. Your reason is printed under the plot."
          submit="Leave it out"
          onSubmit={(text) => update({ exclusions: [...exclusions, { studyId: id, reason: text }] })}
          onClose={() => setAsking(false)}
        />
      )}
    </li>
  );
}
