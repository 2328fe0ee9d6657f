import { Button } from '../../ui/controls';
import { Note } from '../../ui/layout';

type Props = { author: string; theirs: string; onKeep: () => void; onTake: () => void };

/** A colleague saved another judgement of a part that the user has changed. */
export function ConflictNote({ author, theirs, onKeep, onTake }: Props) {
  return (
    <Note tone="warn">
      <p class="grow lines">
        Meanwhile, {author} saved this: {theirs}
      </p>
      <Button onClick={onKeep}>Keep mine</Button>
      <Button onClick={onTake}>Take that</Button>
    </Note>
  );
}
