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
import { DeskDiscussion } from './desk-discussion';
import { HighlightsCard } from './highlights-card';
import { withoutMarkup } from '../../rules/markup';
import { withPassage } from '../../ui/highlighted';
import { useWindowEvent } from '../../ui/hooks';
import { Icon } from '../../ui/icon';
import { useShortcuts } from '../../ui/shortcuts';
import { Into } from '../../ui/slot';
import { hasUnsavedInput } from '../../ui/unsaved';
import { VoteButtons } from '../../components/votes/vote-buttons';

type Props = Omit<BallotOptions, 'subject'> & {
  study: Schemas['StudyView'];
  tags?: Schemas['TagView'][];
  highlights: Highlights;
  /** Who sees the votes, or what the last one was. */
  status: ComponentChildren;
  subject?: string;
  /** A sentence of the abstract to mark. */
  sentence?: string;
  /** The votes to resolve, which go above the buttons. */
  votes?: ComponentChildren;
  voterOfReason?: (reason: string) => string | undefined;
  /** Notes about the study. */
  children?: ComponentChildren;
};

/** On a narrow screen, the side opens as a sheet with one of its parts. */
type Sheet = 'criteria' | 'reason' | 'note';
const FIRST_CONTROL: Record<Sheet, string> = { criteria: '.criteria p', reason: '[name=reason]', note: 'textarea' };

/** As in the style sheet. */
const NARROW = matchMedia('(max-width: 56rem)');

/** Goes inside a `DeskFrame`, which shows the full text if there is one to show. */
export function Desk({ study, tags, highlights, sentence, status, votes, voterOfReason, children, ...options }: Props) {
  const [opened, setOpened] = useState<{ study: string; sheet: Sheet }>();
  const sheet = opened?.study === study.id ? opened.sheet : undefined;
  const open = (next?: Sheet) => setOpened(next && { study: study.id, sheet: next });
  const ballot = useBallot({ subject: study.id, offersMaybe: true, ...options, onNeedsFields: () => open('reason') });
  const isBesidePaper = useShowsFullText(options.profile.id, study);
  const { criteria, exclusionReasons = [] } = options.profile.definition ?? {};
  const reading = useRef<HTMLDivElement>(null);
  const side = useRef<HTMLDivElement>(null);
  const isScrolled = useRef(false);
  const [isNarrow, setNarrow] = useState(NARROW.matches);
  // The discussion moves with the width, which would drop a message that is being written.
  useWindowEvent('resize', () => hasUnsavedInput() || setNarrow(NARROW.matches));
  useShortcuts({ h: highlights.toggle });
  // Scrolling would lay the page out a second time at each vote.
  useLayoutEffect(() => void (isScrolled.current && reading.current?.scrollTo(0, 0)), [study.id]);
  useLayoutEffect(
    () => void (sheet && side.current?.querySelector<HTMLElement>(FIRST_CONTROL[sheet])?.focus()),
    [sheet],
  );

  const isInline = Boolean(votes) && !isNarrow;
  const shows = isInline ? 'entries' : votes ? 'count' : 'button';
  const discussion = <DeskDiscussion study={study.id} profile={options.profile.id} shows={shows} />;
  const notes = (
    <>
      <CriteriaChange profile={options.profile} />
      {!isInline && discussion}
      {children}
    </>
  );
  const fields = (
    <>
      {criteria && (
        <section class="criteria">
          <h2>Eligibility criteria</h2>
          <p class="lines" tabIndex={0}>
            {criteria}
          </p>
        </section>
      )}
      <BallotFields ballot={ballot} voterOfReason={voterOfReason} />
      <div class="stack tight aids">
        <StudyTags study={study.id} loaded={tags} />
        <HighlightsCard highlights={highlights} />
        {!isBesidePaper && !votes && <small>{status}</small>}
      </div>
    </>
  );
  const sheetButton = (name: Sheet, icon: 'protocol' | 'tag' | 'note', label: string) => (
    <button
      type="button"
      class="quiet opens-sheet"
      aria-expanded={sheet === name}
      onClick={() => open(sheet === name ? undefined : name)}
    >
      <Icon name={icon} /> {label}
    </button>
  );

  if (isBesidePaper)
    return (
      <>
        <Pane label="Criteria and reasons">
          {isInline && discussion}
          {fields}
        </Pane>
        <div class="toolbar vote-bar">
          {notes}
          {votes}
          <VoteButtons ballot={ballot} />
        </div>
      </>
    );
  return (
    <div class="desk" data-sheet={sheet}>
      <Into slot="header">{criteria && sheetButton('criteria', 'protocol', 'Criteria')}</Into>
      <div
        ref={reading}
        class="stack reading-pane"
        onScroll={(event) => (isScrolled.current = event.currentTarget.scrollTop > 0)}
      >
        {notes}
        <StudyText
          study={study}
          matcher={withPassage(
            sentence && withoutMarkup(sentence),
            highlights.shown ? hitMatcher(study, highlights.matcher) : undefined,
          )}
        />
      </div>
      <div class="vote-bar">
        {exclusionReasons.length > 0 && sheetButton('reason', 'tag', ballot.entered.reason ? 'Reason ✓' : 'Reason')}
        {sheetButton('note', 'note', ballot.entered.notes ? 'Note ✓' : 'Note')}
        {votes}
        {votes && isNarrow && <small class="vote-effect">{status}</small>}
        <VoteButtons ballot={ballot} />
      </div>
      <div ref={side} class="desk-side" onKeyDown={({ key }) => key === 'Escape' && open()}>
        <button type="button" class="quiet opens-sheet" onClick={() => open()}>
          Close
        </button>
        {isInline ? (
          <>
            <div class="desk-fields">{fields}</div>
            {discussion}
            <small>{status}</small>
          </>
        ) : (
          fields
        )}
      </div>
    </div>
  );
}
