// One outcome: its name, how it is reported, and a row for each time point and arm.
import { DIRECTIONS } from '../../../rules/outcome-table';
import type { Editor } from '../editor';
import { removeInstances } from '../remove';
import { AnswerTable } from '../table/answer-table';
import { RemoveButton } from '../table/remove-button';
import { splitBias } from '../appraisal/domains';
import { ListStatus } from './list-status';
import { ListedSubgroups } from './listed-subgroups';
import { NameInput } from './name-input';
import { joined, measuring, type Outcome, type TimePoint } from './outcome';
import { OutcomeSettings } from './outcome-settings';
import { SubgroupHead } from './subgroup-head';

type Props = {
  outcome: Outcome;
  /** The names of all outcomes. */
  taken: string[];
  editor: Editor;
  onPerRow?: () => void;
  /** Sets the subgroups that have rows even while those are empty. */
  onSubgroups?: (names: string[]) => void;
};

function TimeHead({
  time,
  outcome,
  editor: { form, readOnly },
}: {
  time: TimePoint;
  outcome: Outcome;
  editor: Editor;
}) {
  const { name, addRow } = time;
  const label = joined(outcome.name, name);
  if (readOnly) return <span>{name || 'Not specified'}</span>;
  return (
    <>
      <div class="time">
        <NameInput
          label="Time point"
          value={name}
          taken={outcome.times.map((other) => other.name)}
          tabIndex={name ? -1 : 0}
          onCommit={(next) => form.apply(time.rename(next))}
        />
        <RemoveButton name={label} isInTable onClick={() => removeInstances(form, label, time.instances)} />
      </div>
      {addRow && (
        <button type="button" class="quiet" onClick={() => form.apply(addRow())}>
          Add a row
        </button>
      )}
    </>
  );
}

export function OutcomeTable({ outcome, taken, editor, onPerRow, onSubgroups }: Props) {
  const { form, readOnly } = editor;
  const { name, listed, instances, columns, times, addTime, subgroups } = outcome;
  const label = name || 'Unnamed';
  const hasOwnScale = measuring(outcome.fields, 'scale')?.answer ?? measuring(outcome.fields, 'direction')?.answer;
  const { unit, direction } = (hasOwnScale ? undefined : listed?.outcome) ?? {};
  const blocksOf = (time: TimePoint) =>
    [undefined, ...(subgroups ?? [])].map((subgroup) => ({
      key: joined(time.key, subgroup),
      rows: time.rows
        .filter((row) => row.subgroup === subgroup)
        .map((row) => ({
          ...row,
          time: time.name,
          outcome: name,
          allOutcomes: taken,
          makesNoCopies: Boolean(editor.comparison),
        })),
      head: subgroup ? (
        <SubgroupHead name={subgroup} time={time} outcome={outcome} editor={editor} onSubgroups={onSubgroups} />
      ) : (
        <TimeHead time={time} outcome={outcome} editor={editor} />
      ),
    }));
  const groups = times.flatMap(blocksOf).filter(({ rows }) => !readOnly || rows.some(({ instance }) => instance));
  const rows = groups.flatMap((group) => group.rows);
  const rename = (value: string) => value && form.apply(instances.map((instance) => ({ ...instance, value })));
  return (
    <div class="outcome" role="group" aria-label={label}>
      <div class="outcome-name">
        {listed || readOnly ? (
          <strong>{outcome.title ?? label}</strong>
        ) : (
          <NameInput label="Outcome" value={name} taken={taken} onCommit={rename} />
        )}
        <small>{joined(unit, direction && DIRECTIONS[direction].toLowerCase())}</small>
        {!readOnly && <RemoveButton name={label} onClick={() => removeInstances(form, label, instances)} />}
      </div>
      {!readOnly && form.tree.isUnderRemovedOutcome(instances[0]!) && (
        <small>
          This outcome is no longer on the review’s list. Unless it was merged into another, you can leave the table as
          it is: it is kept and not compared, and its final answers stay.
        </small>
      )}
      <OutcomeSettings
        outcome={{ ...outcome, fields: splitBias(outcome.fields).settings }}
        editor={editor}
        onPerRow={onPerRow}
      />
      {!readOnly && onSubgroups && <ListedSubgroups outcome={outcome} onSubgroups={onSubgroups} />}
      <ListStatus lists={outcome.lists} editor={editor} compact />
      {groups.length > 0 && rows.length === 0 && <small>Each arm above gets a row here.</small>}
      {rows.length > 0 && columns.length > 0 && (
        <AnswerTable
          label={label}
          headings={{
            group: addTime && (subgroups?.[0] ? 'Time, subgroup' : 'Time'),
            row: rows.some(({ arm }) => arm) ? 'Arm' : undefined,
          }}
          columns={columns}
          groups={groups}
          headOf={({ arm }) => <span>{arm ?? 'No arm'}</span>}
          editor={editor}
        />
      )}
      {addTime && !readOnly && (
        <div class="row tight outcome-additions">
          <NameInput
            label="Add a time point"
            placeholder="+ Add a time point"
            taken={times.map((time) => time.name)}
            onCommit={(time) => form.apply(addTime(time))}
          />
          {subgroups && onSubgroups && (
            <NameInput
              label="Add a subgroup"
              placeholder="+ Add a subgroup, such as men"
              taken={subgroups}
              onCommit={(subgroup) => onSubgroups([...subgroups, subgroup])}
            />
          )}
        </div>
      )}
    </div>
  );
}
