import { useState } from 'preact/hooks';
import { useGet } from '../../../api/query';
import { Card, Loaded } from '../../../ui/layout';
import { NotPooledTable } from './not-pooled-table';

/** The list pools every analysis, so it is read only while it is open. */
export function NotPooled() {
  const [isOpen, setOpen] = useState(false);
  const list = useGet('/results-not-pooled', {}, undefined, { enabled: isOpen });
  return (
    <Card title="Results that are not pooled">
      <p class="muted">Every final result that is in no analysis. The manuscript prints them in a table.</p>
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>Show the results</summary>
        {isOpen && <Loaded from={list}>{(value) => <NotPooledTable list={value} />}</Loaded>}
      </details>
    </Card>
  );
}
