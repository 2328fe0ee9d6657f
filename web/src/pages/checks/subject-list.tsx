import { useProject } from '../../api/context';
import type { Finding } from '../../rules/finding-kinds';
import type { Listed } from '../../rules/findings';
import { FindingRow } from './finding-row';

/** A longer name goes above its findings. */
const LONGEST_BESIDE = 48;

type Props = {
  title: string;
  isTitleHidden?: boolean;
  subjects: Listed[];
  /** Its fix is the page's filled button. */
  next?: Finding;
};

/** Each study, analysis or part of the review, beside its findings. */
export function SubjectList({ title, isTitleHidden, subjects, next }: Props) {
  const { link } = useProject();
  if (subjects.length === 0) return null;
  return (
    <section>
      <h2 class={isTitleHidden ? 'visually-hidden' : undefined}>{title}</h2>
      {subjects.map((subject) => (
        <div key={subject.id} class={subject.name.length > LONGEST_BESIDE ? 'subject above' : 'subject'}>
          <h3>
            {subject.path ? <a href={link(subject.path)}>{subject.name}</a> : subject.name}{' '}
            {subject.note && <small>{subject.note}</small>}
          </h3>
          <ul>
            {subject.findings.map((finding) => (
              <FindingRow key={finding.key} finding={finding} subject={subject} isNext={finding === next} />
            ))}
          </ul>
        </div>
      ))}
    </section>
  );
}
