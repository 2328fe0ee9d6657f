import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { explainStale } from '../../api/failure';
import { useGet } from '../../api/query';
import { Button, Field, Form } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { Loaded } from '../../ui/layout';
import { Select } from '../../ui/select';
import { measureOf } from '../../rules/analysis';
import { useRestrictionText } from '../../components/plots/use-restriction-text';
import { EffectFields } from './effect-fields';
import { rowToSend, withRow, type StoredRow } from './row-settings';
import { TermField } from './term-field';
import { TextField } from './text-field';

type Props = {
  /** Without one, the row begins a new table. */
  table?: Schemas['GradeTableView'];
  rowId?: string;
  /** What a new row begins with. */
  preset?: Partial<StoredRow>;
  /** In place of `onClose`, once the row is stored. */
  onSaved?: (table: string, rowId: string) => void;
  onClose: () => void;
};

const countOf = (text?: string) => (text && /^\d+$/.test(text) ? Number(text) : undefined);

/** The daemon omits a count of 0. */
function firstDraft(stored?: StoredRow): StoredRow {
  if (!stored) return { id: Math.random().toString(36).slice(2), outcome: '' };
  return stored.analysisId ? stored : { studyCount: 0, ...stored };
}

export function RowDialog({ table: latest, rowId, preset, onSaved, onClose }: Props) {
  const { api } = useProject();
  const list = useGet('/analyses', {});
  const outside = (useGet('/syntheses', {}).value?.items ?? []).filter(
    ({ definition }) => definition.script ?? definition.outside,
  );
  // After a refusal only what was changed here is applied to the latest table, so that a colleague's other changes stay.
  const [opened, setOpened] = useState(latest);
  const table = opened ?? latest;
  const rows = table?.definition.rows ?? [];
  const stored = rows.find(({ id }) => id === rowId);
  const [first] = useState(() => firstDraft(stored));
  const [changes, setChanges] = useState<Partial<StoredRow>>(preset ?? {});
  const row = { ...(stored ? firstDraft(stored) : first), ...changes };
  const [index, setIndex] = useState(stored ? rows.indexOf(stored) : rows.length);
  const change = (next: Partial<StoredRow>) => setChanges({ ...changes, ...next });
  const analyses = (list.value?.items ?? []).filter(
    ({ definition: { interventionId, comparatorId } }) =>
      !table || (interventionId === table.definition.interventionId && comparatorId === table.definition.comparatorId),
  );
  const { nameOf } = useRestrictionText(analyses);
  const analysis = analyses.find(({ id }) => id === row.analysisId);

  async function store(next: StoredRow[]) {
    let tableId = table?.id;
    if (table) {
      const request = { baseVersion: table.version, definition: { ...table.definition, rows: next } };
      await api.post('/grade-tables/{table}', { table: table.id }, request).catch((error: unknown) => {
        setOpened(undefined);
        explainStale(error);
      });
    } else {
      const { interventionId, comparatorId } = analysis?.definition ?? {};
      tableId = (await api.post('/grade-tables', {}, { definition: { interventionId, comparatorId, rows: next } })).id;
    }
    if (onSaved) onSaved(tableId!, row.id);
    else onClose();
  }

  function chooseAnalysis(chosen?: string) {
    const [pooled, computed] = [analyses, outside].map((items) => items.find(({ id }) => id === chosen));
    const outcome = row.outcome || ((pooled ?? computed)?.definition.name ?? '');
    change({ analysisId: pooled?.id, outsideResultId: computed?.id, term: undefined, subgroup: undefined, outcome });
  }

  const save = () => store(withRow(rows, rowToSend(row, analysis && measureOf(analysis.definition)), index));
  return (
    <Dialog title={stored ? `Outcome: ${stored.outcome}` : 'Add an outcome'} onClose={onClose}>
      <Loaded from={list}>
        {() => (
          <Form submit="Save the outcome" onSubmit={save}>
            <Select
              label="Analysis"
              none="None: describe the result in words"
              options={[
                ...analyses.map((each): [string, string] => [each.id, nameOf(each)]),
                ...outside.map(({ id, definition }): [string, string] => [id, definition.name]),
              ]}
              value={row.analysisId ?? row.outsideResultId ?? undefined}
              onChange={chooseAnalysis}
            />
            {outside.some(({ id, definition }) => id === row.outsideResultId && definition.script) && (
              <TermField synthesis={row.outsideResultId!} term={row.term} onChange={(term) => change({ term })} />
            )}
            <TextField
              label="Outcome"
              required
              maxLength={130}
              value={row.outcome}
              onChange={(outcome = '') => change({ outcome })}
            />
            <TextField
              label="Follow-up"
              hint="Such as “12 months”"
              value={row.followUp}
              onChange={(followUp) => change({ followUp })}
            />
            {analysis && (
              <TextField
                label="In a sentence"
                hint="Such as “pain”. For counts, rates and hazards, name the event: the risk of “death from stroke”."
                maxLength={130}
                value={row.outcomePhrase}
                onChange={(outcomePhrase) => change({ outcomePhrase })}
              />
            )}
            {analysis && <EffectFields analysis={analysis} row={row} onChange={change} />}
            {!row.analysisId && (
              <Field label="What the studies found">
                <textarea
                  rows={3}
                  required
                  maxLength={600}
                  value={row.narrative ?? ''}
                  onInput={(event) => change({ narrative: event.currentTarget.value })}
                />
              </Field>
            )}
            {!row.analysisId && !row.outsideResultId && (
              <>
                <TextField
                  label="Studies"
                  hint="0 if no study reported it. There is then nothing to rate."
                  kind="count"
                  required
                  value={row.studyCount}
                  onChange={(text) => change({ studyCount: countOf(text) })}
                />
                <TextField
                  label="Number studied"
                  kind="count"
                  value={row.participants}
                  onChange={(text) => change({ participants: countOf(text) })}
                />
              </>
            )}
            {rows.length > (stored ? 1 : 0) && (
              <Select
                label="Position in the table"
                options={withRow(rows, row, 0).map((_, at) => [`${at}`, `${at + 1}`])}
                value={`${index}`}
                onChange={(at) => setIndex(Number(at))}
              />
            )}
          </Form>
        )}
      </Loaded>
      <div class="row">
        <Button onClick={onClose}>Cancel</Button>
        {stored && rows.length > 1 && (
          <Button
            kind="quiet"
            confirm="Remove this outcome and its rating from the table?"
            onClick={() => store(rows.filter(({ id }) => id !== rowId))}
          >
            Remove the outcome
          </Button>
        )}
      </div>
    </Dialog>
  );
}
