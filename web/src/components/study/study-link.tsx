import { useProject } from '../../api/context';
import { titleOf } from '../../rules/format';
import { useGet } from '../../api/query';

export function useStudy(study: string) {
  return useGet('/studies/{study}', { study });
}

export function StudyTitle({ study }: { study: string }) {
  const { value } = useStudy(study);
  return <>{value && titleOf(value)}</>;
}

/** The title of a study that a list names only by its id. `href` defaults to the study's page. */
export function StudyLink({ study, href }: { study: string; href?: string }) {
  const { link } = useProject();
  const { value } = useStudy(study);
  return <a href={href ?? link('studies', study)}>{value ? titleOf(value) : 'Open the study'}</a>;
}
