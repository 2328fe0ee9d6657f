import { useProject } from '../../api/context';
import { AskButton } from '../../components/blinding/ask-button';
import { useBlinding } from '../../components/blinding/use-blinding';
import { useMembers } from '../../components/members/members';
import { Note } from '../../ui/layout';

/** What the files of reviewers' work may lack. */
export function WithheldNote() {
  const { stages, isStrict, hasRole } = useProject();
  const { isBlinded, isDisclosed } = useBlinding();
  if (useMembers().length < 2) return null;
  if (stages.some(({ id }) => isBlinded({ stage: id })))
    return (
      <Note>
        <span class="grow">
          Colleagues’ votes and answers are hidden on studies that you could still review. Before a download would lack
          some, you can ask to see them or leave them out. Nothing is hidden in final answers, results or PRISMA.
        </span>
        <AskButton />
      </Note>
    );
  if (isStrict || !hasRole('reviewer') || isDisclosed({})) return null;
  return (
    <Note tone="warn">
      These files leave out colleagues’ votes on undecided studies, but have their answers, also on studies that you
      have yet to extract.
    </Note>
  );
}
