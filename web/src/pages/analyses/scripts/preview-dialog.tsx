import type { Schemas } from '@evidenced/client';
import { count } from '../../../rules/format';
import { Button, Form } from '../../../ui/controls';
import { Dialog } from '../../../ui/dialog';
import { Table } from '../../../ui/layout';

type Props = { comparison: Schemas['RunComparison']; onAdd: () => Promise<void>; onClose: () => void };

const FILE_CHANGES = { added: 'New', changed: 'Replaced', deleted: 'Removed' };

export function PreviewDialog({ comparison: { values, files }, onAdd, onClose }: Props) {
  const changed = values.filter(({ status }) => status !== 'unchanged');
  const hasEarlier = values.some(({ before }) => before);
  const pathsOf = (wanted: string) => files.filter(({ status }) => status === wanted).map(({ path }) => path);
  return (
    <Dialog title="Add this run?" onClose={onClose}>
      <Form submit="Add the run" onSubmit={onAdd} pinsSubmit>
        {changed.length > 0 && (
          <Table
            columns={hasEarlier ? ['Value', 'Until now', 'This run'] : ['Value', 'This run']}
            rows={changed.map(({ term, before = '–', after }) => [
              term || 'The estimate',
              ...(hasEarlier ? [before] : []),
              after ? <b>{after}</b> : 'Removed',
            ])}
          />
        )}
        {changed.length < values.length && <p>Unchanged: {count(values.length - changed.length, 'value')}.</p>}
        <dl class="analysis-facts">
          {Object.entries(FILE_CHANGES).map(
            ([status, label]) =>
              pathsOf(status).length > 0 && (
                <>
                  <dt>{label}</dt>
                  <dd>{pathsOf(status).join(', ')}</dd>
                </>
              ),
          )}
        </dl>
      </Form>
      <div class="row">
        <Button onClick={onClose}>Cancel</Button>
      </div>
    </Dialog>
  );
}
