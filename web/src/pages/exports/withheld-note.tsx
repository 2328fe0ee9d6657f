import { useProject } from '../../api/context';
import { AskButton } from '../../components/blinding/ask-button';
import { useBlinding } from '../../components/blinding/use-blinding';
import { Note } from '../../ui/layout';

/** What the files of reviewers' work may lack. Each download that does lack something says so too. */
export function WithheldNote() {
  const { stages, isStrict, link, hasRole } = useProject();
  const { isBlinded, isDisclosed } = useBlinding();
  if (stages.some(({ id }) => isBlinded({ stage: id })))
    return (
      <Note>
        <span class="grow">
          These files leave out colleagues’ votes and answers on studies that you could still review, and a download
          says so when it does. Final answers, results and PRISMA are complete.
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
