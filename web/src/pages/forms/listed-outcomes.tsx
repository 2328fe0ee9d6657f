// The form's outcomes, which are edited in the Protocol.
import { useProject } from '../../api/context';
import { outcomesIn } from '../../components/outcome-list/listed-outcome';
import type { Question } from '../../rules/tree';

export function ListedOutcomes({ list, isPublished }: { list: Question; isPublished: boolean }) {
  const { link } = useProject();
  const outcomes = outcomesIn(list);
  return (
    <>
      <h2>The review’s outcomes</h2>
      {outcomes.length > 0 ? (
        <ul class="outcome-names">
          {outcomes.map(({ id, label }) => (
            <li key={id}>{label}</li>
          ))}
        </ul>
      ) : (
        <p class="muted">None is listed, so reviewers type their names.</p>
      )}
      {isPublished ? (
        <div class="row">
          <a class="button" href={link('protocol?section=outcomes')}>
            Edit them in the Protocol
          </a>
        </div>
      ) : (
        <p>Publish this form, then list the outcomes in the Protocol.</p>
      )}
    </>
  );
}
