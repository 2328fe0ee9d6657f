// Repeated questions as a table: a row for each instance or option, and a column for each question.
import type { ComponentChildren } from 'preact';
import type { Editor } from './editor';
import { QuestionBlock } from './question-block';
import { keyOf, type Answer, type Node, type Question } from './tree';

type Props = {
  question: Question;
  rows: Node['elements'];
  editor: Editor;
  nameOf: (answer: Answer) => ComponentChildren;
};

const ROW_STEPS: Record<string, number> = { ArrowUp: -1, ArrowDown: 1 };

/** The arrow keys move within a column. Enter moves to the next box of the row, and then to the next row. */
function moveFocus(event: KeyboardEvent & { currentTarget: HTMLTableElement }): void {
  const { target, key, shiftKey, currentTarget: table } = event;
  if (!(target instanceof HTMLInputElement) || target.type !== 'text' || event.isComposing) return;
  const cell = target.closest<HTMLTableCellElement>('td, th')!;
  const step = ROW_STEPS[key];
  let next: HTMLInputElement | null | undefined;
  if (key === 'Enter') {
    const boxes = [...table.querySelectorAll<HTMLInputElement>('td .number input')];
    const relation = shiftKey ? target.DOCUMENT_POSITION_PRECEDING : target.DOCUMENT_POSITION_FOLLOWING;
    next = boxes.filter((box) => target.compareDocumentPosition(box) & relation).at(shiftKey ? -1 : 0);
  } else if (step) {
    next = table.rows[cell.closest('tr')!.rowIndex + step]?.cells[cell.cellIndex]?.querySelector('input');
  }
  if (!next) return;
  event.preventDefault();
  next.focus();
  next.select();
}

export function Grid({ question, rows, editor, nameOf }: Props) {
  const { tree } = editor.form;
  const asked = new Set(rows.flatMap(({ children }) => children.map((child) => child.question)));
  const columns = tree.inside(question.id).filter((column) => asked.has(column));
  const explained = columns.filter(({ help }) => help);
  return (
    <>
      <div class="scroll answer-grid">
        <table aria-label={question.label} onKeyDown={moveFocus}>
          <thead>
            <tr>
              <th scope="col">Name</th>
              {columns.map(({ id, label, required, kind }) => (
                <th key={id} scope="col" class={`kind-${kind}`}>
                  {label} {required && <small>required</small>}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ answer, children }) => (
              <tr key={keyOf(answer)}>
                <th scope="row">{nameOf(answer)}</th>
                {columns.map((column) => {
                  const cell = children.find((child) => child.question === column);
                  return (
                    <td key={column.id}>
                      {cell && <QuestionBlock node={cell} editor={editor} row={tree.describe(answer) || 'Unnamed'} />}
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {explained.map(({ label, help }) => (
        <small>
          <b>{label}:</b> {help}
        </small>
      ))}
    </>
  );
}
