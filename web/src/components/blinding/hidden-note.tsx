import { useProject } from '../../api/context';
import { whyHidden } from '../../rules/blinding';
import { Note } from '../../ui/layout';
import { AskButton, type AskProps } from './ask-button';

type Props = AskProps & {
  /** The plural subject of the sentence, such as "Your colleagues’ votes". */
  what: string;
  /** A sentence on when it appears without asking. */
  until?: string;
};

/** Says what is hidden and why, and offers to ask for it. */
export function HiddenNote({ what, until, ...scope }: Props) {
  const { hasRole } = useProject();
  return (
    <Note>
      <span class="grow">
        {what} are hidden, {whyHidden(hasRole('reviewer'))}. {until}
      </span>
      {hasRole('admin', 'reconciler') && <AskButton {...scope} />}
    </Note>
  );
}
