// The form as reviewers will see it. Its answers go nowhere.
import { useEffect, useRef, useState } from 'preact/hooks';
import { Questions } from '../../components/answers/questions';
import type { Question } from '../../rules/tree';
import { useForm } from '../../components/answers/use-form';
import { choose, type Resolution } from '../../rules/resolution';
import { Empty } from '../../ui/layout';
import { nameOf } from './edit';

const DELAY_MS = 200;

const drawable = (questions: Question[]): Question[] =>
  questions.map((question) => ({
    ...question,
    label: nameOf(question),
    options: question.options?.filter(({ label }) => label),
  }));

/** `open` is the id of the question to keep in view. */
export function Preview({ questions, open }: { questions: Question[]; open?: string }) {
  const [shown, setShown] = useState(() => drawable(questions));
  const pane = useRef<HTMLElement>(null);
  const input = useRef<Resolution>({ answers: [] });
  const form = useForm(shown, {
    read: () => input.current.answers,
    write: (...change) => (input.current = choose(input.current, ...change)),
  });
  useEffect(() => {
    const timer = setTimeout(() => setShown(drawable(questions)), DELAY_MS);
    return () => clearTimeout(timer);
  }, [questions]);
  useEffect(() => {
    const block = open && pane.current?.querySelector(`[data-question="${CSS.escape(open)}"]`);
    if (!block || !pane.current) return;
    const offset = block.getBoundingClientRect().top - pane.current.getBoundingClientRect().top;
    pane.current.scrollBy(0, offset - pane.current.clientHeight / 3);
  }, [open, shown]);
  return (
    <section ref={pane} class="stack form-preview" aria-label="Preview">
      <div>
        <h2>Preview</h2>
        <small>Try it as a reviewer would. These answers are not stored.</small>
      </div>
      {shown.length === 0 ? <Empty>Your questions appear here.</Empty> : <Questions form={form} />}
    </section>
  );
}
