import type { Editor } from '../editor';
import { Messages } from '../messages';
import { keyOf, placeOf, type Node } from '../../../rules/tree';

/** The errors and differences of lists that have no block of their own, because a table shows their instances. */
export function ListStatus({ lists, editor, compact }: { lists: Node[]; editor: Editor; compact?: boolean }) {
  const invalid = lists.some((list) => editor.errorsAt(keyOf(placeOf(list))).length > 0);
  return (
    <>
      {invalid && (
        <div class="invalid" tabIndex={-1}>
          <Messages nodes={lists} editor={editor} />
        </div>
      )}
      {editor.comparison?.show(lists, compact)}
    </>
  );
}
