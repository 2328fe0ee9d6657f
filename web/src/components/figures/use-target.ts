// The number or series of the form that had the focus last.
import { useState } from 'preact/hooks';
import { keyOf, placeOf, type FormTree, type Node } from '../../rules/tree';
import { useWindowEvent } from '../../ui/hooks';
import { isNumeric } from '../answers/table/cells';
import type { CellHandle } from '../answers/table/cursor';
import type { LiveForm } from '../answers/use-form';
import { rowTarget } from './row-target';
import { seriesTarget } from './series-target';
import type { Target } from './target';

/** Gives the target as the form has it now, or nothing once the form no longer asks for it. */
export type FindTarget = () => Target | undefined;

const allNodes = (nodes: Node[]): Node[] =>
  nodes.flatMap((node) => [node, ...node.elements.flatMap(({ children }) => allNodes(children))]);

function ofCell(tree: FormTree, { position: { rows, row, node } }: CellHandle): Target {
  return rowTarget(tree, rows.slice(rows.indexOf(row)), node.question);
}

function ofQuestion(tree: FormTree, { question, path }: Node): Target | undefined {
  const nodes = (path.length > 0 ? tree.blankNodes(path) : tree.roots).filter((node) => tree.asks(placeOf(node)));
  const own = nodes.find((node) => node.question.id === question.id);
  if (question.kind !== 'series')
    return own && rowTarget(tree, [{ key: '', label: tree.namesOn(path).join(', '), nodes }], question);
  // Choosing the whiskers can replace a series of SDs by one of SEs.
  const series =
    own ??
    nodes.find(
      ({ question: { kind, parent } }) => kind === 'series' && parent?.questionId === question.parent?.questionId,
    );
  return series && seriesTarget(tree, series);
}

/** A group's size is typed between two bars, and must not become the target. */
const isPlotted = ({ question }: Node) =>
  question.kind === 'series' ||
  (isNumeric(question) && question.measures !== 'participants' && question.measures !== 'armSize');

export function useTarget(form: LiveForm): FindTarget | undefined {
  const [chosen, choose] = useState<{ find: FindTarget }>();
  useWindowEvent('focusin', ({ target }) => {
    const group = target instanceof Element ? target.closest<HTMLElement>('[data-cell], [data-answer]') : null;
    const { cell } = form.cursor;
    const key = group?.dataset['answer'];
    if (group && cell?.element === group && isPlotted(cell.position.node))
      choose({ find: () => (group.isConnected ? ofCell(form.tree, cell) : undefined) });
    const node =
      key &&
      allNodes(form.tree.roots).find(
        (each) => each.question.id === group.dataset['question'] && keyOf(placeOf(each)) === key,
      );
    if (node && isPlotted(node)) choose({ find: () => ofQuestion(form.tree, node) });
  });
  return chosen?.find;
}
