// Repeated questions as a table: a row for each instance, and a column for each question.
import type { ComponentChildren } from 'preact';
import type { Editor } from '../editor';
import { removeInstances } from '../remove';
import { keyOf, type Answer, type Question } from '../../../rules/tree';
import { Cell } from './cell';
import type { Row } from './cells';
import { moveFocus } from './focus';
import { RemoveButton } from './remove-button';
import { RowDoubts } from './row-doubts';

type Props<R extends Row> = {
  label: string;
  /** Of the columns that name the groups and the rows. A column without one is left out. */
  headings: { group?: string; row?: string };
  columns: Question[];
  groups: { key: string; head?: ComponentChildren; rows: R[] }[];
  headOf: (row: R) => ComponentChildren;
  /** What else removing a row's instance removes. */
  dependentsOf?: (instance: Answer) => Answer[];
  editor: Editor;
};

export function AnswerTable<R extends Row>({
  label,
  headings,
  columns,
  groups,
  headOf,
  dependentsOf,
  editor,
}: Props<R>) {
  const rows = groups.flatMap((group) => group.rows);
  const remove = (name: string, instance: Answer) =>
    removeInstances(editor.form, name, [...(dependentsOf?.(instance) ?? []), instance]);
  return (
    <>
      <div class="scroll answer-table" tabIndex={editor.readOnly ? 0 : undefined}>
        <table aria-label={label} onKeyDown={moveFocus}>
          <thead>
            <tr>
              {headings.group && (
                <th scope="col" class="group-name">
                  {headings.group}
                </th>
              )}
              {headings.row && (
                <th scope="col" class="row-name">
                  {headings.row}
                </th>
              )}
              {columns.map((column) => (
                <th key={column.id} scope="col" class={`kind-${column.kind}`} title={column.help}>
                  {column.label}{' '}
                  {column.required && column.measures !== 'control' && !editor.readOnly && <small>required</small>}
                </th>
              ))}
            </tr>
          </thead>
          {groups.map((group) => (
            <tbody key={group.key}>
              {group.rows.map((row, index) => (
                <tr key={row.key}>
                  {headings.group && index === 0 && (
                    <th scope="rowgroup" rowSpan={group.rows.length} data-column="[group]">
                      {group.head}
                    </th>
                  )}
                  {headings.row && (
                    <th scope="row" data-column="[row]">
                      {headOf(row)}
                    </th>
                  )}
                  {columns.map((column) => {
                    const node = row.nodes.find(({ question }) => question === column);
                    return (
                      <td key={column.id} class={`kind-${column.kind}`} data-column={column.id}>
                        {node && <Cell rows={rows} row={row} node={node} editor={editor} />}
                      </td>
                    );
                  })}
                  {!editor.readOnly && (
                    <td class="row-end" data-column="[end]">
                      {row.instance && (
                        <RemoveButton name={row.label} isInTable onClick={() => remove(row.label, row.instance!)} />
                      )}
                    </td>
                  )}
                </tr>
              ))}
            </tbody>
          ))}
        </table>
      </div>
      {rows.map((row) => row.instance && <RowDoubts key={keyOf(row.instance)} row={row} editor={editor} />)}
    </>
  );
}
