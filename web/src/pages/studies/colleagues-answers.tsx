import { FinalForm } from '../../components/answers/final-form';
import type { FormTree } from '../../rules/tree';
import { Fold } from '../../ui/fold';
import { QuotedAnswers } from './quoted-answers';

/** One reviewer's form, drawn once it is unfolded. */
export function ColleaguesAnswers({ title, tree }: { title: string; tree: FormTree }) {
  return (
    <Fold summary={title}>
      <div class="stack">
        <FinalForm tree={tree} />
        <QuotedAnswers tree={tree} />
      </div>
    </Fold>
  );
}
