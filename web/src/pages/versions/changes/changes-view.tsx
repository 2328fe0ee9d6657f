import { useProject } from '../../../api/context';
import { dateTime } from '../../../rules/format';
import { Card, Loaded, Table, Totals } from '../../../ui/layout';
import { AnalysisChange } from './analysis-change';
import { Conclusions } from './conclusions';
import { Corrections } from './corrections';
import { MissedCopies } from './missed-copies';
import { StudyChanges } from './study-changes';
import { SynthesisChanges } from './synthesis-changes';
import { useChanges, type Changes } from './use-changes';

const totalsOf = ({ to, studiesBefore, studiesAfter, added, dropped, corrections }: Changes) => ({
  'Studies before': studiesBefore,
  'No longer included': dropped.length,
  Added: added.length,
  [to ? 'Studies after' : 'Studies now']: studiesAfter,
  'Corrected or added numbers': corrections.length,
});

export function ChangesView({ version }: { version: string }) {
  const { link } = useProject();
  return (
    <Loaded from={useChanges(version)}>
      {(changes) => (
        <>
          <Conclusions changes={changes} />
          <Card>
            <Totals values={totalsOf(changes)} />
            <MissedCopies changes={changes} />
            {changes.notes.map((note) => (
              <p class="muted">{note}</p>
            ))}
          </Card>
          {changes.analyses.map((change) => (
            <AnalysisChange key={change.analysisId} change={change} changes={changes} />
          ))}
          <SynthesisChanges changes={changes.syntheses ?? []} />
          <StudyChanges title="Retracted since" studies={changes.retracted}>
            <a href={link('retractions')}>See the results without them</a>
          </StudyChanges>
          <StudyChanges title="No longer included" studies={changes.dropped} />
          <StudyChanges title="Added" studies={changes.added} />
          <StudyChanges title="Merged into another record" studies={changes.merged} />
          {changes.corrections.length > 0 && <Corrections changes={changes} />}
          {!!changes.appraisals?.length && (
            <Card title="Appraisal">
              <ul>
                {changes.appraisals.map((sentence) => (
                  <li>{sentence}</li>
                ))}
              </ul>
            </Card>
          )}
          {changes.amendments.length > 0 && (
            <Card title="Amendments" actions={<a href={link('protocol?section=amendments')}>See the protocol</a>}>
              <Table
                columns={['Date', 'Amendment', 'Reason']}
                rows={changes.amendments.map(({ at, summary, reason }) => [
                  dateTime(at),
                  summary,
                  reason ?? 'None given',
                ])}
              />
            </Card>
          )}
        </>
      )}
    </Loaded>
  );
}
