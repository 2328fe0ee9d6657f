import { useProject } from '../../../api/context';
import { useChecks } from '../../../components/checks/use-checks';
import { isAboutNumber } from '../../../rules/findings';
import { count } from '../../../rules/format';

/** Leads to the open findings about the numbers of these studies. */
export function DoubtfulNumbers({ form, studies }: { form: string; studies: string[] }) {
  const { link } = useProject();
  const doubted = (useChecks().value?.findings ?? [])
    .filter((finding) => isAboutNumber(finding) && !finding.accepted && finding.formId === form)
    .flatMap((finding) => finding.studies.filter(({ id }) => studies.includes(id)));
  const { size } = new Set(doubted.map(({ id }) => id));
  if (size === 0) return null;
  return (
    <a class="badge warn" href={link('checks')}>
      Check the numbers of {size === 1 ? doubted[0]!.label : count(size, 'study', 'studies')}
    </a>
  );
}
