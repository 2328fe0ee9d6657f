import { useContext, useState } from 'preact/hooks';
import { Composer, type Purpose } from './composer';
import { LazyEntries, useCanWrite, type DiscussionProps } from './use-discussion';

type Props = DiscussionProps & {
  /** A dialog opens with the focus in the box. Beside other work, the box is one line until it is used. */
  place?: 'dialog' | 'beside';
};

/** A study's entries, above the box for a new one. Without `stage`, it can only be read. */
export function Discussion({ study, stage, place }: Props) {
  const Entries = useContext(LazyEntries);
  const canWrite = useCanWrite();
  const [purpose, setPurpose] = useState<Purpose>({ kind: 'message' });
  return (
    <div class="discussion">
      {place !== 'beside' && (
        <small>Colleagues see a message once they have handed in their own work at its stage.</small>
      )}
      <Entries study={study} onReply={(contact) => setPurpose({ kind: 'reply', ...contact })} />
      {canWrite && stage && (
        <Composer study={study} stage={stage} place={place} purpose={purpose} onPurpose={setPurpose} />
      )}
    </div>
  );
}
