// Asks a reviewer to look at their form again, or one more reviewer to extract the study.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { MemberOptions } from '../../components/members/members';
import { Field, Form, textOf } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { Note } from '../../ui/layout';
import type { Differences } from './differences';

export type ReviewRequest = Omit<Schemas['RequestReviewRequest'], 'generation'>;

type Props = {
  differences: Differences;
  isRequested: boolean;
  onRequest: (request: ReviewRequest) => Promise<void>;
  onClose: () => void;
};

export function RequestReview({ differences, isRequested, onRequest, onClose }: Props) {
  const { me } = useProject();
  const labels = differences.candidates;
  function send(data: FormData) {
    const person = textOf(data, 'person');
    const message = textOf(data, 'message') || undefined;
    return onRequest(labels.includes(person) ? { candidate: person, message } : { reviewerId: person, message });
  }
  return (
    <Dialog title="Ask for another review" onClose={onClose}>
      {isRequested && (
        <Note tone="warn">An earlier request is still open. A new one withdraws it and deletes its message.</Note>
      )}
      <Form submit={isRequested ? 'Replace the request' : 'Send the request'} onSubmit={send}>
        <Field label="Who" hint="They find it under “Overview”. Your choices are kept.">
          <select name="person">
            <optgroup label="To look again">
              {labels.map((label) => (
                <option value={label}>{differences.who(label)}</option>
              ))}
            </optgroup>
            <optgroup label="As one more reviewer">
              <MemberOptions roles={['reviewer']} except={differences.own && me} />
            </optgroup>
          </select>
        </Field>
        <Field label="Message">
          <textarea name="message" rows={2} />
        </Field>
      </Form>
      <form method="dialog">
        <button class="quiet">Cancel</button>
      </form>
    </Dialog>
  );
}
