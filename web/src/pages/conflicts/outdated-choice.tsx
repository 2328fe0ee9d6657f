import type { Row } from '../../rules/resolution';
import type { Reconciling } from './reconciling';

const SHOWN_CHARACTERS = 30;
const shortened = (text: string) => (text.length > SHOWN_CHARACTERS ? `${text.slice(0, SHOWN_CHARACTERS)}…` : text);

/** A choice that was made before a reviewer's correction. Each button names the answer that it makes final. */
export function OutdatedChoice({ rows, view }: { rows: Row[]; view: Reconciling }) {
  const { differences, form } = view;
  const row = rows[0]!;
  const chosen = form.tree.answerAt(row);
  const keep = () =>
    form.apply(rows.map((each) => form.tree.answerAt(each) ?? { question: each.question, path: each.path }));
  return (
    <p class="caution outdated-choice">
      Corrected since {chosen ? `${form.tree.describe(chosen)} was chosen` : 'it was left empty'}.
      {differences.corrections(row, chosen?.value).map((candidate) => {
        const text = differences.textOf(row, candidate);
        return (
          <button type="button" class="quiet" onClick={() => view.pick(rows, candidate)}>
            {text === undefined ? 'Clear it' : `Change to ${shortened(text)}`}
          </button>
        );
      })}
      <button type="button" class="quiet" onClick={keep}>
        {chosen ? `Keep ${shortened(form.tree.describe(chosen))}` : 'Keep it empty'}
      </button>
    </p>
  );
}
