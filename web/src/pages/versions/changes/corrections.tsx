import { Card, Table } from '../../../ui/layout';
import { answerKey, numberName, useCorrectionLink, type Changes } from './use-changes';

export function Corrections({ changes }: { changes: Changes }) {
  const correctionLink = useCorrectionLink(changes);
  return (
    <Card title="Corrected or added numbers">
      <Table
        columns={['Study', 'Number', 'Before', 'After', 'Reason', 'Source']}
        rows={changes.corrections.map((correction) => {
          const { studyId, studyLabel, before, after, reason } = correction;
          const quote = after?.quotes[0];
          return [
            studyLabel,
            numberName(correction),
            before?.value ?? 'None',
            after?.value ?? 'Removed',
            reason ?? 'None given',
            <a href={correctionLink(studyId, answerKey(correction))}>
              {quote ? `Quote on page ${quote.page}` : 'No quote: open the paper'}
            </a>,
          ];
        })}
      />
    </Card>
  );
}
