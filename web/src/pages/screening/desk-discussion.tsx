import { useProject } from '../../api/context';
import { Discussion } from '../../components/discussion/discussion';
import { DiscussionButton } from '../../components/discussion/discussion-button';
import { Into } from '../../ui/slot';

type Props = { study: string; profile: string; shows: 'button' | 'count' | 'entries' };

/** The discussion of the study that is being screened: behind a button in the header, or in place. */
export function DeskDiscussion({ study, profile, shows }: Props) {
  const stage = useProject().stages.find(({ profileId }) => profileId === profile)?.id;
  if (shows === 'entries')
    return (
      <section class="inline-discussion" aria-label="Discussion">
        <h2>Discussion</h2>
        <Discussion study={study} stage={stage} place="beside" />
      </section>
    );
  return (
    <Into slot="header">
      <DiscussionButton study={study} stage={stage} hidesCount={shows === 'button'} />
    </Into>
  );
}
