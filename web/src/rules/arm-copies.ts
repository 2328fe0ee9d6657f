// Results whose n is a copy of their arm's. Pure.
import type { Place } from '@evidenced/client';
import { elementOf, type Answer, type Edit, type FormTree, type Question } from './tree';

export const isArmSize = ({ measures }: Question): boolean => measures === 'armSize';

export const isCopy = (answer?: Pick<Edit, 'marks'>): boolean => Boolean(answer?.marks?.fromArm);

/** The arm's n, if its form asks for one. */
export function armSize(tree: FormTree, { question, path }: Place): Answer | undefined {
  const size = tree.inside(question).find(isArmSize);
  return size && tree.answerAt({ question: size.id, path });
}

/** The nearest arm that the answer lies in, or that its row refers to. */
function armAbove(tree: FormTree, { path = [] }: Place): Place | undefined {
  for (let depth = path!.length; depth > 0; depth--) {
    const at = path!.slice(0, depth);
    const unit = at.at(-1)!.question;
    const link = tree.inside(unit).find(({ measures, kind }) => measures === 'arm' && kind === 'reference');
    const target = link && tree.answerAt({ question: link.id, path: at });
    if (target) return tree.instances(link.target!).find((arm) => elementOf(arm) === String(target.value));
    if (tree.questions.get(unit)?.measures === 'arm') return { question: unit, path: at };
  }
  return undefined;
}

/** The copy with its arm's n. Undefined if the arm has no n. */
export function followArm(tree: FormTree, copy: Answer): Answer | undefined {
  const arm = armAbove(tree, copy);
  const size = arm && armSize(tree, arm);
  if (typeof size?.value !== 'number') return undefined;
  return size.value === copy.value ? copy : { ...copy, value: size.value, quotes: size.quotes };
}
