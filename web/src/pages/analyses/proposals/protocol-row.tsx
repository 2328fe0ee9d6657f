import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { measureOf } from '../../../rules/analysis';
import { count } from '../../../rules/format';
import { Button } from '../../../ui/controls';
import type { Action } from '../../../ui/hooks';
import { Table } from '../../../ui/layout';
import type { Sorting } from '../sorting/sorting';
import { armText, studiesText, timeText } from '../wording';

type Props = {
  proposal: Schemas['ProtocolProposal'];
  sorting: Sorting;
  /** The first of the page has the filled button. */
  isFirst?: boolean;
  action: Action;
  onCreate: () => unknown;
};

/** One outcome, with the arms and the time that each study gives. */
export function ProtocolRow({ proposal, sorting, isFirst, action, onCreate }: Props) {
  const { archived } = useProject();
  const { definition, studyCount, rows, waiting, leftOut } = proposal;
  const nameOf = (id?: string) => sorting.interventions.find((each) => each.id === id)?.name || 'Unnamed';
  return (
    <li class="stack tight protocol-proposal">
      <div class="row">
        <div class="grow">
          <h3>{definition.name}</h3>
          <small>
            {measureOf(definition).label}, from {studiesText(studyCount)}
          </small>
        </div>
        <Button kind={isFirst ? 'primary' : undefined} action={action} disabled={archived} onClick={onCreate}>
          Create the forest plot
        </Button>
      </div>
      <Table
        columns={['Study', nameOf(definition.interventionId), nameOf(definition.comparatorId), 'Follow-up']}
        rows={rows.map(({ label, intervention = '', comparator = '', time }) => [
          label,
          armText(intervention),
          armText(comparator),
          timeText(time),
        ])}
      />
      {leftOut && (
        <p class="muted">
          Results at critical risk of bias are left out: {leftOut.map(({ label }) => label).join('; ')}. You can include
          them under the plot.
        </p>
      )}
      {waiting.length > 0 && (
        <details>
          <summary>{count(waiting.length, 'more study waits', 'more studies wait')}</summary>
          <p class="muted">Each is listed under the plot, with a way to bring it in.</p>
          <ul>
            {waiting.map(({ label, explanation }) => (
              <li>
                <b>{label}</b>: {explanation}
              </li>
            ))}
          </ul>
        </details>
      )}
    </li>
  );
}
