import type { Editor } from './editor';
import { keyOf, placeOf, type Node } from '../../rules/tree';

/** The errors of these nodes, or else their warnings. */
export function Messages({ nodes, editor }: { nodes: Node[]; editor: Editor }) {
  const keys = nodes.map((node) => keyOf(placeOf(node)));
  const errors = [...new Set(keys.flatMap(editor.errorsAt))];
  const warning = errors.length === 0 && keys.map(editor.warningAt).find(Boolean);
  return (
    <>
      {errors.filter(Boolean).map((message) => (
        <p class="error">{message}</p>
      ))}
      {warning && (
        <p class="caution" role="status">
          {warning}
        </p>
      )}
    </>
  );
}
