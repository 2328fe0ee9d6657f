// Explains the mark of disputed rows, and leads to where each dispute is settled.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { Note } from '../../ui/layout';
import { ApproveButton } from './approve-button';

const MOST_NAMED = 5;

type Props = {
  form: string;
  rows: Schemas['AnalysisRow'][];
  /** For rows that are not read again by themselves. */
  onApproved?: () => unknown;
};

export function DisputesNote({ form, rows, onApproved }: Props) {
  const { link, stages, hasRole, archived } = useProject();
  const [approval, setApproval] = useState<Schemas['ApprovalCounts']>();
  const studies = [...new Map(rows.filter(({ disputed }) => disputed).map(({ studyId, label }) => [studyId, label]))];
  const { capacity, consensus, checking } =
    useGet('/forms/{form}', { form }, undefined, { enabled: studies.length > 0 }).value ?? {};
  const isSolo = capacity?.target === 1;
  const stage = stages.find(({ formId }) => formId === form);
  if (studies.length === 0) return null;
  function approved(counts?: Schemas['ApprovalCounts']) {
    setApproval(counts);
    onApproved?.();
  }
  const canSettle = stage && !archived && hasRole('admin', 'reconciler');
  const named = studies.slice(0, MOST_NAMED);
  const labels = [
    ...named.map(([, label]) => label),
    ...(studies.length > MOST_NAMED ? [`${studies.length - MOST_NAMED} more`] : []),
  ];
  return (
    <Note tone="warn">
      <span class="grow">
        <b>
          {new Intl.ListFormat('en-GB').format(labels)} {studies.length === 1 ? 'is' : 'are'} disputed, and marked “?”
          in the plot.
        </b>{' '}
        A later answer differs from a final answer, or somebody has queried one. The results use the final answers until
        they are replaced.{' '}
        {approval && approval.approved === 0 && 'Finalise all did not settle this. Open the comparison.'}
      </span>
      <div class="row tight">
        {canSettle &&
          named.map(([study, label]) => (
            <a key={study} class="button" href={link('reconcile', stage.id, study)}>
              Compare {label}
            </a>
          ))}
        {canSettle && !checking && (isSolo || capacity?.importedSuffices) && (hasRole('admin') || consensus) && (
          <ApproveButton form={form} isSolo={isSolo} kind="primary" onApproved={approved} />
        )}
        <a href={link('checks')}>See which answers</a>
      </div>
    </Note>
  );
}
