// The last step before criteria are published: what happens to each stage's votes.
import { count } from '../../rules/format';
import { Form } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { namesOf } from './criteria';
import type { Preview } from './criteria-publication';
import { PolicyField } from './policy-field';

type Props = { previews: Preview[]; onPublish: (data: FormData) => Promise<void>; onClose: () => void };

export function CriteriaDialog({ previews, onPublish, onClose }: Props) {
  return (
    <Dialog title={`Publish the criteria of ${namesOf(previews)}`} onClose={onClose}>
      <Form submit="Publish" onSubmit={onPublish}>
        {previews.map(({ view: { id, name }, votes }) => (
          <div key={id} class="stack tight" role="group" aria-label={name}>
            <p>
              “{name}” has {count(votes, 'vote')}.
            </p>
            {votes > 0 && <PolicyField work="votes" name={id} />}
          </div>
        ))}
      </Form>
      <form method="dialog">
        <button>Keep editing</button>
      </form>
    </Dialog>
  );
}
