import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { isAboutNumber } from '../../../rules/findings';
import { count } from '../../../rules/format';

type Props = { checks?: Schemas['ReviewChecks']; form: string; studies: string[] };

/** Leads to the open findings about the numbers of these studies. */
export function DoubtfulNumbers({ checks, form, studies }: Props) {
  const { link } = useProject();
  const doubted = (checks?.findings ?? [])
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
