// The risk-of-bias judgements among an outcome's questions. Pure.
import { placeOf, type Edit, type Node } from '../../../rules/tree';
import { judgesBias } from '../../../rules/outcome-table';

/** A domain is a judgement and the plain questions that follow it, such as its reasons. */
export function splitBias(fields: Node[]): { settings: Node[]; domains: Node[][] } {
  const settings: Node[] = [];
  const domains: Node[][] = [];
  for (const node of fields) {
    if (judgesBias(node.question)) domains.push([node]);
    else if (node.question.measures || domains.length === 0) settings.push(node);
    else domains.at(-1)!.push(node);
  }
  return { settings, domains };
}

/** Copies another outcome's answers into the domains that have none, so that no reason gets another judgement. */
export const copiedBias = (domains: Node[][], from: Node[]): Edit[] =>
  domains
    .filter((nodes) => nodes.every(({ answer }) => !answer))
    .flat()
    .flatMap((node) => {
      const source = from.find(({ question }) => question.id === node.question.id)?.answer;
      return source ? { ...placeOf(node), value: source.value, notes: source.notes, quotes: source.quotes } : [];
    });
