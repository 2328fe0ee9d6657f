import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { explainStale } from '../../api/failure';
import { Terms } from '../../components/terms/terms';
import { termsOf } from '../../rules/findings-columns';
import { Button } from '../../ui/controls';
import { Icon } from '../../ui/icon';
import { useQueryState } from '../../ui/location';
import { MoreMenu } from '../../ui/more-menu';
import { FindingsTable } from './findings-table';
import { RatingDialog } from './rating-dialog';
import { RowDialog } from './row-dialog';
import { TableDownload } from './table-download';
import { TableNotes } from './table-notes';
import { TitleDialog } from './title-dialog';

type Open = { dialog: 'rating' | 'row' | 'title'; rowId?: string; opener: Element | null };

type Props = { table: Schemas['GradeTableView']; onNewTable: () => void };

/** The item of a menu is hidden by the time that its dialog closes, so the menu's button stands for it. */
const opener = () => document.activeElement?.closest('.dropdown')?.querySelector('button') ?? document.activeElement;

export function TableSection({ table, onNewTable }: Props) {
  const { api, archived } = useProject();
  const [asked, setQuery] = useQueryState();
  const [open, setOpen] = useState<Open | undefined>(
    asked['table'] === table.id && !archived ? { dialog: 'rating', rowId: asked['rate'], opener: null } : undefined,
  );
  const show = (dialog: Open['dialog'], rowId?: string) => setOpen({ dialog, rowId, opener: opener() });
  const rated = table.rows.find(({ id }) => id === open?.rowId);

  // A dialog that is removed, and not closed, does not give the focus back.
  function close() {
    setOpen(undefined);
    if (asked['table']) setQuery({ table: '', rate: '' });
    setTimeout(() => (open?.opener as HTMLElement | null)?.focus());
  }

  const remove = () =>
    api.post('/grade-tables/{table}/delete', { table: table.id }, { baseVersion: table.version }).catch(explainStale);
  const context = ['Summary of findings', table.population, table.definition.setting].filter(Boolean);
  return (
    <section class="findings-section">
      <div class="row tight">
        <div class="grow">
          <h2>{table.title}</h2>
          <p class="muted">
            {context.map((text, at) => (
              <>
                {at > 0 && ' · '}
                <bdi>{text}</bdi>
              </>
            ))}
          </p>
        </div>
        {!archived && (
          <Button kind="quiet" onClick={() => show('row')}>
            <Icon name="plus" /> Add an outcome
          </Button>
        )}
        <TableDownload table={table} />
        {!archived && (
          <MoreMenu of={table.title}>
            <Button onClick={() => show('title')}>Title and wording</Button>
            <Button onClick={onNewTable}>New table</Button>
            <hr />
            <Button confirm="Delete this table and its ratings?" onClick={remove}>
              Delete the table
            </Button>
          </MoreMenu>
        )}
      </div>
      <FindingsTable
        table={table}
        isInDialog={Boolean(open)}
        onRate={(rowId) => show('rating', rowId)}
        onEdit={(rowId) => show('row', rowId)}
      />
      <TableNotes table={table} />
      <Terms of={termsOf(table)} />
      {open?.dialog === 'rating' && rated && <RatingDialog table={table} row={rated} onClose={close} />}
      {open?.dialog === 'row' && <RowDialog table={table} rowId={open.rowId} onClose={close} />}
      {open?.dialog === 'title' && <TitleDialog table={table} onClose={close} />}
    </section>
  );
}
