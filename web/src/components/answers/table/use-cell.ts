// Connects a cell to the form's cursor.
import { useRef } from 'preact/hooks';
import { keyOf, placeOf } from '../../../rules/tree';
import { fromCursor, tableTarget } from '../fill/targets';
import { useBox } from '../fill/use-box';
import type { LiveForm } from '../use-form';
import { isNumeric } from './cells';
import type { Box, CellHandle, CellPosition } from './cursor';
import { focusAfter, focusIn } from './focus';

/** Returns the properties of the cell's element. */
export function useCell(form: LiveForm, position: CellPosition) {
  const handle = useRef<CellHandle>({ position, element: null }).current;
  handle.position = position;
  const { rows, row, node } = position;
  const box: Box = {
    target: () => tableTarget(form.tree, rows, node, rows.indexOf(row)),
    focus(last) {
      const filled =
        last &&
        fromCursor(rows, rows.indexOf(row))[last.row]?.nodes.filter(({ question }) => isNumeric(question))[last.column];
      if (filled) focusAfter(keyOf(placeOf(filled)));
      else focusIn(handle.element);
    },
  };
  return { ...useBox(form, node, box, handle), ref: (element: HTMLElement | null) => void (handle.element = element) };
}
