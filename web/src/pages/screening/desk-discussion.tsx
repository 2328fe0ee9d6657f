import { useProject } from '../../api/context';
import { DiscussionButton } from '../../components/discussion/discussion-button';
import { Into } from '../../ui/slot';

type Props = { study: string; profile: string; hidesCount: boolean };

/** The header's button for the discussion of the study that is being screened. */
export function DeskDiscussion({ study, profile, hidesCount }: Props) {
  const stage = useProject().stages.find(({ profileId }) => profileId === profile);
  return (
    <Into slot="header">
      <DiscussionButton study={study} stage={stage?.id} hidesCount={hidesCount} />
    </Into>
  );
}
