// Independent work in a reviewer's words. The server decides what is hidden.
import type { Schemas } from '@evidenced/client';

/** What somebody asks to see: one study in a stage, a stage, or, without either, the whole project. */
export type Scope = { stage?: string; study?: string };
type Disclosure = Pick<Schemas['DisclosureView'], 'memberId' | 'stageId' | 'studyId'>;

export const hasAsked = (disclosures: Disclosure[], member: string, { stage, study }: Scope): boolean =>
  disclosures.some(
    ({ memberId, stageId, studyId }) =>
      memberId === member && (!stageId || (stageId === stage && (!studyId || studyId === study))),
  );

/** The lead line of the screening pages. */
export function whoSeesVotes(isStrict: boolean, agreement?: Schemas['Agreement']): string {
  if (agreement?.mode === 'single') return 'One vote decides each study.';
  return isStrict
    ? 'Others vote without seeing yours. Exceptions are recorded.'
    : 'Administrators and resolvers may see your vote.';
}

/** What somebody with these roles sees of colleagues' work on open studies. */
export function whatRolesSee(roles: Schemas['Role'][], isStrict: boolean): string | undefined {
  if (!roles.includes('admin') && !roles.includes('reconciler')) return undefined;
  if (!isStrict) return 'They can read colleagues’ answers at any time, so their own may not count as independent.';
  return roles.includes('admin') || roles.includes('reviewer')
    ? 'While a study is open, they see colleagues’ work on it only after handing in their own, or after asking.'
    : 'They see all votes and answers at once. If they review later, that work may not count as independent.';
}

/** For a change that opens finished studies again. */
export const NEWCOMER_ADVICE =
  'Give whoever reviews finished studies again only the Reviewer role until they are done. An administrator or resolver could have read the earlier work, so theirs does not count as independent.';

/** Why work is hidden from somebody. */
export const whyHidden = (isReviewer: boolean): string =>
  isReviewer
    ? 'because you could still add your own'
    : 'because, as an administrator, you could still make yourself a reviewer';

/** What asking does, a paragraph each. */
export function consequencesOfAsking({ study }: Scope, isReviewer: boolean): string[] {
  const effect = `If you then review ${study ? 'this study' : 'one of these studies'} after a colleague, your work is marked as not independent. The methods count it separately, and the agreement leaves it out.`;
  return [
    isReviewer ? effect : `The methods do not change while you do not review. ${effect}`,
    'Work that is already handed in keeps its mark. Administrators and resolvers will see that you asked. You cannot undo it.',
  ];
}

export const MARKS: Record<Schemas['ExposureClass'], string> = {
  independent: 'independent',
  informed: 'not independent',
  unknown: 'not known to be independent',
};

const WITHHELD: Record<string, string> = { blindedVotes: 'votes', blindedAnswers: 'answers' };

/** For a download whose `Withheld` header lists these kinds. */
export function withheldText(kinds: string[]): string {
  const work = new Intl.ListFormat('en').format(new Set(kinds.map((kind) => WITHHELD[kind] ?? 'work')));
  return `This file is incomplete: it leaves out colleagues’ ${work} on studies that you could still review.`;
}
