// One questioned exclusion, with the model's sentence marked.
import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useProject } from '../../../api/context';
import { useHighlights } from '../../../components/study/highlights';
import { loadScreening, type Screening } from '../../../components/votes/screening';
import type { Decision } from '../../../rules/vote';
import { useLoad } from '../../../ui/hooks';
import { Icon } from '../../../ui/icon';
import { Badge, Loaded } from '../../../ui/layout';
import { ConflictVotes } from '../conflict-votes';
import { Desk } from '../desk';
import { DeskFrame } from '../desk-frame';
import { useVoters } from '../use-voters';
import { ANSWER_LOOKS, type Difference } from './differences';

type Props = {
  stage: Schemas['StageView'];
  difference: Difference;
  left: number;
  status: ComponentChildren;
  onDecide: (screening: Screening, decision: Decision) => Promise<void>;
  onSkip?: () => void;
  onUndo?: () => Promise<void>;
  children?: ComponentChildren;
};

/** An exclusion that stands keeps its reason, so none is asked for. */
const asked = ({ profile, state }: Screening): Schemas['ProfileView'] =>
  state.outcome?.finalResult === 'Excluded' && profile.definition
    ? { ...profile, definition: { ...profile.definition, exclusionReasons: [], reasonRequired: false } }
    : profile;

export function LookDesk({ stage, difference, left, status, onDecide, onSkip, onUndo, children }: Props) {
  const { api } = useProject();
  const page = useLoad(() => loadScreening(api, stage, difference.studyId));
  const highlights = useHighlights();
  const voters = useVoters(page.value?.state);
  const { tone, label } = ANSWER_LOOKS[difference.answer];
  const model = (
    <section aria-label="The model’s answer">
      <div class="row tight">
        <Icon name="reading" /> <h2>The model</h2> <Badge tone={tone}>{label}</Badge>
      </div>
      <p class="lines">{difference.reason}</p>
    </section>
  );
  return (
    <DeskFrame
      stage={stage}
      title="Second reading"
      left={left}
      study={page.value?.record}
      isIdle={Boolean(page.error)}
      highlights={highlights}
      status="You decide, under your own name."
    >
      <Loaded from={page}>
        {(screening) => (
          <Desk
            study={screening.record}
            subject={`second look ${difference.studyId}`}
            profile={asked(screening)}
            highlights={highlights}
            sentence={difference.sentence}
            status={status}
            offersMaybe={false}
            excludeLabel={screening.state.outcome?.finalResult === 'Included' ? undefined : 'Keep excluded'}
            onDecide={(decision) => onDecide(screening, decision)}
            onSkip={onSkip}
            onUndo={onUndo}
            votes={
              <ConflictVotes voters={voters} profile={screening.profile}>
                {model}
              </ConflictVotes>
            }
          >
            {children}
          </Desk>
        )}
      </Loaded>
    </DeskFrame>
  );
}
