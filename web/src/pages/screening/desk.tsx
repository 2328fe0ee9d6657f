// One study with everything needed to vote on it: the buttons, the criteria, the reasons and the note.
import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { StudyText } from '../../components/study/study';
import { Pane } from '../../components/viewer/pane';
import { useShowsFullText } from '../../components/viewer/screening-full-text';
import { hitMatcher } from '../../components/study/hits';
import { StudyTags } from '../../components/study/study-tags';
import { useBallot, type BallotOptions } from '../../components/votes/ballot';
import { BallotFields } from '../../components/votes/ballot-fields';
import type { Highlights } from '../../components/study/highlights';
import { CriteriaChange } from './criteria-change';
import { HighlightsCard } from './highlights-card';
import { useShortcuts } from '../../ui/shortcuts';
import { VoteButtons } from '../../components/votes/vote-buttons';

type Props = Omit<BallotOptions, 'subject'> & {
  study: Schemas['StudyView'];
  highlights: Highlights;
  /** Notes about the study. */
  children?: ComponentChildren;
};

/** Goes inside a `DeskPage`, which shows the full text if there is one to show. */
export function Desk({ study, highlights, children, ...options }: Props) {
  const ballot = useBallot({ ...options, subject: study.id, offersMaybe: true });
  const isBesidePaper = useShowsFullText(options.profile.id, study);
  const criteria = options.profile.definition?.criteria;
  const [isWide] = useState(() => matchMedia('(min-width: 68rem)').matches);
  const desk = useRef<HTMLDivElement>(null);
  useShortcuts({ h: highlights.toggle });
  useLayoutEffect(() => {
    if (desk.current && desk.current.getBoundingClientRect().top < 0) desk.current.scrollIntoView();
  }, [study.id]);

  const notes = (
    <>
      <CriteriaChange profile={options.profile} />
      {children}
    </>
  );
  const criteriaCard = criteria && (
    <details class="card criteria" open={isWide || isBesidePaper}>
      <summary>Eligibility criteria</summary>
      <p class="lines" tabIndex={0}>
        {criteria}
      </p>
    </details>
  );
  const aids = (
    <>
      <StudyTags study={study.id} />
      <HighlightsCard highlights={highlights} />
    </>
  );

  if (isBesidePaper)
    return (
      <>
        <Pane label="Criteria and reasons">
          {criteriaCard}
          <BallotFields ballot={ballot} />
          {aids}
        </Pane>
        <div class="card stack tight toolbar vote-toolbar">
          {notes}
          <VoteButtons ballot={ballot} />
        </div>
      </>
    );
  return (
    <div class="desk" ref={desk}>
      <div class="stack">
        <div class="card stack tight vote-bar">
          <VoteButtons ballot={ballot} />
        </div>
        {notes}
        <StudyText study={study} matcher={highlights.shown ? hitMatcher(study, highlights.matcher) : undefined} />
        {aids}
      </div>
      <div class="desk-side">
        {criteriaCard}
        <div class="card desk-fields">
          <BallotFields ballot={ballot} />
        </div>
      </div>
    </div>
  );
}
