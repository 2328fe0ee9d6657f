import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { explainStale } from '../../api/failure';
import { Button } from '../../ui/controls';
import { MoreMenu } from '../../ui/more-menu';
import { ReasonDialog } from '../../ui/reason-dialog';
import { EarlierCriteria } from './earlier-criteria';
import { useMayEdit } from './use-may-edit';
import { Wording } from './wording';

type Props = { change: Schemas['Amendment']; isAmendment: boolean };

/** One edit in the protocol's history. A reason makes it an amendment. */
export function HistoryChange({ change, isAmendment }: Props) {
  const { api } = useProject();
  const mayReport = useMayEdit() && !isAmendment;
  const [dialog, setDialog] = useState<'criteria' | 'reason'>();
  const { id, kind, summary, before, after, reason, reasonVersion } = change;
  const close = () => setDialog(undefined);
  const explain = (reason: string) =>
    api.post('/protocol/reasons', {}, { amendmentId: id, baseVersion: reasonVersion, reason }).catch(explainStale);
  return (
    <>
      <div class="grow">
        {before || after ? (
          <details>
            <summary>{summary}</summary>
            <dl class="statements">
              <Wording change={change} />
            </dl>
          </details>
        ) : (
          <p>{summary}</p>
        )}
        {reason && <p class="muted lines">“{reason}”</p>}
      </div>
      {(mayReport || kind === 'criteria') && (
        <MoreMenu of="this change">
          {kind === 'criteria' && <Button onClick={() => setDialog('criteria')}>Show these criteria</Button>}
          {mayReport && <Button onClick={() => setDialog('reason')}>Report as an amendment</Button>}
        </MoreMenu>
      )}
      {dialog === 'criteria' && <EarlierCriteria change={change} onClose={close} />}
      {dialog === 'reason' && (
        <ReasonDialog
          title="Report as an amendment"
          about={`${summary} The paper will list this with your reason, even if it was undone.`}
          submit="Save"
          onSubmit={explain}
          onClose={close}
        />
      )}
    </>
  );
}
