import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useGradeSummary } from '../../components/grade/use-summary';
import { Button } from '../../ui/controls';
import { Card, Empty, Loaded, Page, PageTitle } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { ProgressNote } from './progress-note';
import { RateValue } from './rate-value';
import { RowDialog } from './row-dialog';
import { TableSection } from './table-section';

const TITLE = 'Summary of findings';

export function FindingsPage() {
  const { api, link, archived } = useProject();
  const [isStarting, setStarting] = useState(false);
  const [asked, setQuery] = useQueryState();
  const summary = useGradeSummary();
  return (
    <>
      {summary.value?.tables.length === 0 ? (
        <Page
          title={TITLE}
          lead="The main outcomes with their absolute effects. You rate the certainty of each with GRADE."
          actions={!archived && <Button onClick={() => setStarting(true)}>New table</Button>}
        />
      ) : (
        <PageTitle title={TITLE} isHidden />
      )}
      <Loaded from={summary}>
        {(value) => (
          <>
            {value.tables.map((table) => (
              <TableSection key={table.id} table={table} onNewTable={() => setStarting(true)} />
            ))}
            {value.tables.length > 0 && <ProgressNote summary={value} />}
            {!archived &&
              value.proposals.map(({ title, definition }) => (
                <Card key={`${definition.interventionId} ${definition.comparatorId}`} title={`Proposed: ${title}`}>
                  <p>{definition.rows.map(({ outcome }) => outcome).join('; ')}</p>
                  <div>
                    <Button
                      kind={value.tables.length === 0 ? 'primary' : undefined}
                      onClick={() => api.post('/grade-tables', {}, { definition })}
                    >
                      Make this table
                    </Button>
                  </div>
                </Card>
              ))}
            {value.tables.length === 0 && (archived || value.proposals.length === 0) && (
              <Empty>
                There is no table. One is proposed for each comparison that your <a href={link('analyses')}>analyses</a>{' '}
                pool. For results in words, choose New table.
              </Empty>
            )}
          </>
        )}
      </Loaded>
      {asked['result'] && summary.value && !archived && (
        <RateValue
          tables={summary.value.tables}
          synthesis={asked['result']}
          term={asked['term'] || undefined}
          onClose={() => setQuery({ result: '', term: '' })}
        />
      )}
      {isStarting && <RowDialog onClose={() => setStarting(false)} />}
    </>
  );
}
