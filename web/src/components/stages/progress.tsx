import type { Schemas } from '@evidenced/client';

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

export function ProgressBars({
  progress: { screening, extraction, complete },
}: {
  progress: Schemas['StageProgress'];
}) {
  return (
    <>
      {screening && (
        <Bar
          segments={[
            ['included', screening.included, 'good'],
            ['excluded', screening.excluded, 'bad'],
            ['in conflict', screening.conflict, 'warn'],
            ['in progress', screening.pending, 'info'],
            ['not started', screening.untouched, ''],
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
