// The risk-of-bias judgements among a form's questions. Pure.
import { placeOf, type Edit, type Node } from '../../../rules/tree';
import { judgesBias } from '../../../rules/outcome-table';

export const APPRAISAL_TITLE = 'Risk of bias';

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

/** The questions at the top of a form: a judgement with the texts of its tool that follow it, and any other alone. */
export function groupRoots(roots: Node[]): Node[][] {
  const groups: Node[][] = [];
  for (const node of roots) {
    const { kind, toolId } = node.question;
    const judgement = groups.at(-1)?.[0]?.question;
    const isReason =
      kind === 'text' && !node.heading && judgement && judgesBias(judgement) && toolId && toolId === judgement.toolId;
    if (isReason) groups.at(-1)!.push(node);
    else groups.push([node]);
  }
  return groups;
}

const isBlank = (nodes: Node[]) => nodes.every(({ answer }) => !answer);

/** Copies another outcome's answers into the domains that have none, so that no reason gets another judgement. */
export const copiedBias = (domains: Node[][], from: Node[]): Edit[] =>
  domains
    .filter(isBlank)
    // The other outcome's overall judgement does not follow from domains that are judged here.
    .filter(([judgement]) => judgement!.question.measures !== 'biasOverall' || domains.every(isBlank))
    .flat()
    .flatMap((node) => {
      const source = from.find(({ question }) => question.id === node.question.id)?.answer;
      return source ? { ...placeOf(node), value: source.value, notes: source.notes, quotes: source.quotes } : [];
    });
