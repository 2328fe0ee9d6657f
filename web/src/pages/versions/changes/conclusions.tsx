import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { count } from '../../../rules/format';
import { Card, Note, Table } from '../../../ui/layout';
import type { Changes } from './use-changes';

const whatChanged = ({ before, after, parts }: Schemas['ConclusionChange']): string =>
  !before ? 'New' : !after ? 'No longer drawn' : `Changed: ${parts.join(', ')}`;

export function Conclusions({ changes }: { changes: Changes }) {
  const { link } = useProject();
  const { from, to, conclusions = [], unchangedConclusions = 0, conclusionsNote, ratings } = changes;
  const outdated = ratings.filter((rating) => rating.outdated).length;
  if (conclusions.length + unchangedConclusions + outdated === 0 && !conclusionsNote) return null;
  return (
    <Card title="Conclusions" actions={!to && <a href={link('findings')}>See the summary of findings</a>}>
      {conclusions.length > 0 && (
        <Table
          columns={['Outcome', 'What happened', from.name, to?.name ?? 'Now']}
          rows={conclusions.map((change) => [
            <>
              <strong>{change.outcome}</strong>
              <div class="muted">{change.comparison}</div>
            </>,
            whatChanged(change),
            change.beforeText ?? 'No rated conclusion',
            change.afterText ?? 'No rated conclusion',
          ])}
        />
      )}
      {unchangedConclusions > 0 && (
        <p>{count(unchangedConclusions, 'conclusion has', 'conclusions have')} not changed.</p>
      )}
      {outdated > 0 && (
        <Note tone="warn">
          {count(outdated, 'rating is', 'ratings are')} outdated, so that certainty is not compared.
        </Note>
      )}
      {conclusionsNote && <p class="muted">{conclusionsNote}</p>}
    </Card>
  );
}
