// The questions before a form is handed in with gaps that the daemon accepts.
import type { Place } from '@evidenced/client';
import { count } from '../../rules/format';
import { mildOveralls } from '../../rules/overall-bias';
import type { Subjects } from '../../rules/subjects';
import { quotedLabels, type FormTree, type Question } from '../../rules/tree';
import { numberWarnings } from '../../rules/warnings';
import { askToConfirm } from '../../ui/dialog';
import { warningsOf, type Gap } from './gaps';

const MAX_LISTED = 5;

type Verb = 'Complete' | 'Finalise';
type Confirmation = { question: string; details?: string[] };

const listed = (items: string[]) => new Intl.ListFormat('en-GB').format(items);

const namesOf = (gaps: Gap[], kind: Gap['kind']) =>
  listed([...new Set(gaps.filter((gap) => gap.kind === kind).map(({ subject }) => `“${subject}”`))]);

function aboutOmissions(gaps: Gap[]): Confirmation[] {
  const has = (kind: Gap['kind']) => gaps.some((gap) => gap.kind === kind);
  const omitted = [
    has('noArms') && 'no arms',
    has('noResults') && 'no results',
    has('noNumbers') && `no numbers for ${namesOf(gaps, 'noNumbers')}`,
  ].flatMap((text) => text || []);
  return omitted.length > 0 ? [{ question: `You entered ${listed(omitted)}. Complete the form without them?` }] : [];
}

function aboutDoubts(tree: FormTree, gaps: Gap[], verb: Verb): Confirmation[] {
  const doubts = gaps.filter(({ kind }) => kind === 'doubt');
  if (doubts.length === 0) return [];
  const open = doubts.length === 1 ? '1 doubt is' : `${doubts.length} doubts are`;
  const details = doubts.slice(0, MAX_LISTED).map(({ place, subject }) => `${tree.fullLabel(place)}: ${subject}`);
  return [
    {
      question: `${open} still open. ${verb} without checking?`,
      details: [...details, 'An open doubt stays in the note of its answer.'],
    },
  ];
}

function aboutOveralls(tree: FormTree, verb: Verb): Confirmation[] {
  const details = mildOveralls(tree).map(({ answer, warning }) => `${tree.fullLabel(answer)}: ${warning}`);
  const question = `An overall risk of bias is lower than that of one of its domains. ${verb} with it?`;
  return details.length > 0 ? [{ question, details: details.slice(0, MAX_LISTED) }] : [];
}

/** These have a question of their own, or no number. */
const NO_NUMBERS: Question['measures'][] = ['design', 'biasOverall'];
/** The daemon refuses more of these than participants, so there is nothing to ask. */
const COUNTS: Question['measures'][] = ['events', 'cases'];

function aboutImpossible(tree: FormTree, subjects: Subjects): Confirmation[] {
  const details = numberWarnings([...tree.questions.values()], tree.inOrder(), subjects).flatMap(
    ({ place, message }) => {
      const { measures } = tree.questions.get(place.question)!;
      const isRefused = COUNTS.includes(measures) && Number(tree.answerAt(place)?.value) > 0;
      const isAsked = !isRefused && !NO_NUMBERS.includes(measures) && !tree.isUnderRemovedOutcome(place);
      return isAsked ? `${tree.fullLabel(place)}: ${message}` : [];
    },
  );
  const question = `${count(details.length, 'number')} cannot be right, and may be left out of the plots. Finalise?`;
  return details.length > 0 ? [{ question, details: details.slice(0, MAX_LISTED) }] : [];
}

/** Resolves to whether to go on. `isPartial`: the reviewer is not asked for the whole form, so it may lack arms and results. */
export async function confirmGaps(tree: FormTree, verb: Verb, subjects: Subjects, isPartial = false): Promise<boolean> {
  const gaps = warningsOf(tree).filter(({ kind }) => !isPartial || (kind !== 'noArms' && kind !== 'noResults'));
  // The reviewers have confirmed what they omitted, so Finalise does not ask again at each correction.
  const confirmations = [
    ...(verb === 'Complete' ? aboutOmissions(gaps) : aboutImpossible(tree, subjects)),
    ...aboutDoubts(tree, gaps, verb),
    ...aboutOveralls(tree, verb),
  ];
  for (const { question, details } of confirmations)
    if (!(await askToConfirm(question, `${verb} anyway`, details))) return false;
  return true;
}

/**
 * Finalise drops the answers that are not asked, also if the question that decides them was only overlooked.
 * `disputed` are the places without a choice, which the tree therefore lacks.
 */
export async function confirmUndecided(tree: FormTree, disputed: Place[]): Promise<boolean> {
  const hidden = [...tree.leftovers, ...disputed.filter((place) => !tree.answerAt(place) && !tree.asks(place))];
  const waiting = hidden.filter((place) => tree.undecidedAbove(place));
  if (waiting.length === 0) return true;
  const describe = (place: Place) => {
    const answer = tree.answerAt(place);
    return `${tree.fullLabel(place)}: ${answer ? tree.describe(answer) : 'the reviewers differ'}`;
  };
  return askToConfirm(
    `Without an answer to ${quotedLabels(tree.undecidedFor(waiting))}, ${count(waiting.length, 'answer')} will be removed. Finalise?`,
    'Finalise anyway',
    waiting.slice(0, MAX_LISTED).map(describe),
  );
}
