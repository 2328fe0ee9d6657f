// The last step before criteria are published: what happens to each stage's votes.
import { count } from '../../../rules/format';
import { Form } from '../../../ui/controls';
import { Dialog } from '../../../ui/dialog';
import { namesOf } from './criteria';
import { hasDecisions, type Preview } from './criteria-publication';
import { VotesPolicyField } from './votes-policy-field';

type Props = { previews: Preview[]; onPublish: (data: FormData) => Promise<void>; onClose: () => void };

export function CriteriaDialog({ previews, onPublish, onClose }: Props) {
  return (
    <Dialog title={`Publish the criteria of ${namesOf(previews)}`} onClose={onClose}>
      <Form submit="Publish" pinsSubmit onSubmit={onPublish}>
        {previews.map((preview) => (
          <div key={preview.view.id} class="stack tight" role="group" aria-label={preview.view.name}>
            <p>
              “{preview.view.name}” has {count(preview.votes, 'vote')}.
            </p>
            {hasDecisions(preview) && <VotesPolicyField preview={preview} />}
          </div>
        ))}
      </Form>
      <form method="dialog">
        <button>Keep editing</button>
      </form>
    </Dialog>
  );
}
