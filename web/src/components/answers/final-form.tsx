import { useMemo } from 'preact/hooks';
import { Questions } from './questions';
import type { FormTree } from '../../rules/tree';
import { useForm } from './use-form';

/** Final answers as text, in the order and the tables of their form. */
export function FinalForm({ tree }: { tree: FormTree }) {
  const questions = useMemo(() => [...tree.questions.values()], [tree]);
  const form = useForm(questions, { read: () => tree.answers, write: () => undefined });
  return <Questions form={form} readOnly />;
}
