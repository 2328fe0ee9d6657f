import { useState } from 'preact/hooks';
import { FinalForm } from '../../components/answers/final-form';
import type { FormTree } from '../../rules/tree';
import { QuotedAnswers } from './quoted-answers';

/** One reviewer's form, drawn once it is unfolded. */
export function ColleaguesAnswers({ title, tree }: { title: string; tree: FormTree }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && (
        <div class="stack">
          <FinalForm tree={tree} />
          <QuotedAnswers tree={tree} />
        </div>
      )}
    </details>
  );
}
