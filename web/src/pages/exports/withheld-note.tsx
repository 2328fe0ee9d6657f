import { useProject } from '../../api/context';
import { AskButton } from '../../components/blinding/ask-button';
import { useBlinding } from '../../components/blinding/use-blinding';
import { useMembers } from '../../components/members/members';
import { Note } from '../../ui/layout';

/** What the files of reviewers' work may lack. Each download that does lack something says so too. */
export function WithheldNote() {
  const { stages, isStrict, link, hasRole } = useProject();
  const { isBlinded, isDisclosed } = useBlinding();
  if (useMembers().length < 2) return null;
  if (stages.some(({ id }) => isBlinded({ stage: id })))
    return (
      <Note>
        <span class="grow">
          These files leave out colleagues’ votes and answers on studies that you could still review, and a download
          says so when it does. Nothing is hidden in final answers, results or PRISMA.
        </span>
        <AskButton />
      </Note>
    );
  if (isStrict || !hasRole('reviewer') || isDisclosed({})) return null;
  return (
    <Note tone="warn">
      <span class="grow">
        These files leave out colleagues’ votes on undecided studies, but have their answers, also on studies that you
        have yet to extract.
      </span>
      {hasRole('admin') && <a href={link('settings')}>Turn on strict blinding</a>}
    </Note>
  );
}
