// One study with everything needed to vote on it: the buttons, the criteria, the reasons and the note.
import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { StudyText } from '../../components/study/study';
import { ScreeningFullText } from '../../components/viewer/screening-full-text';
import { hitMatcher } from '../../components/study/hits';
import { StudyTags } from '../../components/study/study-tags';
import { useBallot, type BallotOptions } from '../../components/votes/ballot';
import { BallotFields } from '../../components/votes/ballot-fields';
import { useHighlights } from '../../components/study/highlights';
import { CriteriaChange } from './criteria-change';
import { HighlightsCard } from './highlights-card';
import { useShortcuts } from '../../ui/shortcuts';
import { VoteButtons } from '../../components/votes/vote-buttons';

type Props = Omit<BallotOptions, 'subject'> & {
  study: Schemas['StudyView'];
  /** Shown above the study. */
  children?: ComponentChildren;
  onNotRetrieved: () => void;
};

export function Desk({ study, children, onNotRetrieved, ...options }: Props) {
  const ballot = useBallot({ ...options, subject: study.id, offersMaybe: true });
  const highlights = useHighlights();
  const criteria = options.profile.definition?.criteria;
  const [isWide] = useState(() => matchMedia('(min-width: 68rem)').matches);
  const desk = useRef<HTMLDivElement>(null);
  useShortcuts({ h: highlights.toggle });
  useLayoutEffect(() => {
    if (desk.current!.getBoundingClientRect().top < 0) desk.current!.scrollIntoView();
  }, [study.id]);

  return (
    <div class="desk" ref={desk}>
      <div class="stack">
        <div class="card stack tight vote-bar">
          <VoteButtons ballot={ballot} />
        </div>
        <CriteriaChange profile={options.profile} />
        {children}
        {/* Whatever is added to `.documents`, such as a full text, stands beside the study where there is room.
 Children of StudyText stand under its title. */}
        <div class="documents">
          <StudyText study={study} matcher={highlights.shown ? hitMatcher(study, highlights.matcher) : undefined} />
          <ScreeningFullText
            study={study}
            profile={options.profile.id}
            matcher={highlights.matcher}
            onNotRetrieved={onNotRetrieved}
          />
        </div>
        <StudyTags study={study.id} />
        <HighlightsCard highlights={highlights} />
      </div>
      <div class="desk-side">
        {criteria && (
          <details class="card criteria" open={isWide}>
            <summary>Eligibility criteria</summary>
            <p class="lines" tabIndex={0}>
              {criteria}
            </p>
          </details>
        )}
        <div class="card desk-fields">
          <BallotFields ballot={ballot} />
        </div>
      </div>
    </div>
  );
}
