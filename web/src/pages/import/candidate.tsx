import { useProject } from '../../api/context';
import { useStudy } from '../../components/study/study-link';
import { titleOf } from '../../rules/format';

/** Enough of a study to tell it from another of the same title. */
export function Candidate({ study }: { study: string }) {
  const { link } = useProject();
  const { value } = useStudy(study);
  const { authors, year, journal, volume, pages, doi } = value ?? {};
  return (
    <>
      {value && titleOf(value)}{' '}
      <small>
        {[authors?.slice(0, 60), year, journal, volume, pages, doi].filter(Boolean).join(' · ')}{' '}
        <a href={link('studies', study)} target="_blank" rel="noreferrer">
          Open in a new tab
        </a>
      </small>
    </>
  );
}
