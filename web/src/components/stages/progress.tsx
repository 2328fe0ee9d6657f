import type { Schemas } from '@evidenced/client';
import { OwnProgress } from './own-progress';
import { count } from '../../rules/format';

type Segment = [label: string, studies: number, tone: string];

function Bar({ segments }: { segments: Segment[] }) {
  return (
    <>
      <div class="bar">
        {segments.map(([, studies, tone]) => studies > 0 && <i class={tone} style={{ flexGrow: studies }} />)}
      </div>
      <div class="row legend">
        {segments.map(([label, studies, tone]) => (
          <span>
            <i class={tone} />
            <b>{studies.toLocaleString('en')}</b> {label}
          </span>
        ))}
      </div>
    </>
  );
}

/** Blinded, outcomes are summed: watching them change would reveal the other reviewer's vote. */
function outcomes(
  { included, excluded, conflict }: NonNullable<Schemas['StageProgress']['screening']>,
  blinded: boolean,
): Segment[] {
  if (blinded) return [['screened', included + excluded + conflict, 'good']];
  return [
    ['included', included, 'good'],
    ['excluded', excluded, 'bad'],
    ['in conflict', conflict, 'warn'],
  ];
}

export function ProgressBars({
  progress: { screening, blindedScreening, extraction, complete },
  blinded = false,
}: {
  progress: Schemas['StageProgress'];
  blinded?: boolean;
}) {
  return (
    <>
      {screening && (
        <Bar
          segments={[
            ...outcomes(screening, blinded),
            ['in progress', screening.pending, 'info'],
            ['not started', screening.untouched, ''],
          ]}
        />
      )}
      {blindedScreening && (
        <Bar
          segments={[
            ['with a vote', blindedScreening.started, 'info'],
            ['not started', blindedScreening.untouched, ''],
          ]}
        />
      )}
      {extraction && (
        <Bar
          segments={[
            ['extracted', extraction.ready, 'good'],
            ['in progress', extraction.inProgress, 'info'],
            ['not started', extraction.untouched, ''],
          ]}
        />
      )}
      {!complete && <small>These numbers are partial: the studies are still being counted.</small>}
    </>
  );
}

/** The reviewer's own part first. A bar of the studies that have a vote would look full before they have cast one. */
export function ReviewerProgress({ progress }: { progress: Schemas['StageProgress'] }) {
  const { blindedScreening, studies } = progress;
  return (
    <>
      <OwnProgress progress={progress} />
      {blindedScreening ? (
        <small>
          The whole team: {blindedScreening.started.toLocaleString('en')} of {count(studies, 'study', 'studies')} with
          at least one vote.
        </small>
      ) : (
        <>
          <small>The whole team:</small>
          <ProgressBars progress={progress} blinded />
        </>
      )}
    </>
  );
}
