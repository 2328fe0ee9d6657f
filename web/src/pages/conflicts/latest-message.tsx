import { DiscussionButton } from '../../components/discussion/discussion-button';
import { useDiscussion } from '../../components/discussion/use-discussion';
import { Avatar } from '../../ui/avatar';

/** The discussion's last message, beside the button that opens it. */
export function LatestMessage({ study, stage }: { study: string; stage: string }) {
  const messages = useDiscussion(study).value?.messages.filter(({ text, removed }) => text && !removed) ?? [];
  const last = messages.sort((a, b) => a.writtenAt.localeCompare(b.writtenAt)).at(-1);
  return (
    <div class="latest-message">
      {last && <Avatar name={last.authorName} />}
      <p title={last?.text}>
        {last && <b>{last.own ? 'You' : (last.authorName ?? 'A colleague')}</b>} {last?.text}
      </p>
      <DiscussionButton study={study} stage={stage} />
      <kbd aria-hidden>D</kbd>
    </div>
  );
}
