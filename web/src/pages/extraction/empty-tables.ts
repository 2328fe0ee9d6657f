import { nestsByOutcome } from '../../components/answers/outcomes/by-outcome';
import { measuring, nameOf } from '../../components/answers/outcomes/outcome';
import { isNumeric } from '../../components/answers/table/cells';
import type { FormTree, Node } from '../../rules/tree';

const holdsResult = ({ question, answer, elements }: Node): boolean =>
  answer
    ? isNumeric(question) || question.measures === 'notReported'
    : elements.some(({ children }) => children.some(holdsResult));

/** The names of the outcomes whose table has neither a number nor an NR. */
export const emptyTables = (tree: FormTree, nodes = tree.roots): string[] =>
  nodes.flatMap(({ question, elements }) =>
    elements.flatMap(({ answer, children }) => {
      if (!nestsByOutcome(tree, question)) return emptyTables(tree, children);
      return holdsResult(measuring(children, 'time')!) ? [] : [nameOf(answer)];
    }),
  );
