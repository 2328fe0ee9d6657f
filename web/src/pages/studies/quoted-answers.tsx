import { AnswerText } from '../../components/answers/answer-text';
import { QuoteList } from '../../components/quotes/quote-list';
import { count } from '../../rules/format';
import type { FormTree } from '../../rules/tree';

/** The answers that lead to a passage in the page's viewer. */
export function QuotedAnswers({ tree }: { tree: FormTree }) {
  const quoted = tree.inOrder().filter(({ quotes }) => quotes?.length);
  if (quoted.length === 0) return null;
  return (
    <details>
      <summary>Quotes for {count(quoted.length, 'answer')}</summary>
      <ul class="list">
        {quoted.map((answer) => (
          <li>
            <AnswerText answer={answer} tree={tree} />
            <QuoteList quotes={answer.quotes!} />
          </li>
        ))}
      </ul>
    </details>
  );
}
