import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useProject } from '../../../api/context';
import { titleOf } from '../../../rules/format';
import { Card } from '../../../ui/layout';

/** `children` go beside the title. */
type Props = { title: string; studies: Schemas['ChangedStudy'][]; children?: ComponentChildren };

export function StudyChanges({ title, studies, children }: Props) {
  const { link } = useProject();
  if (studies.length === 0) return null;
  return (
    <Card title={title} actions={children}>
      <ul class="list">
        {studies.map((study) => (
          <li key={study.id}>
            <a href={link('studies', study.id)}>{study.label}</a>{' '}
            <span class="muted" dir="auto">
              {titleOf(study)}
            </span>
            <p>
              {study.reason}{' '}
              {study.successorId && <a href={link('studies', study.successorId)}>Open the other record</a>}
            </p>
          </li>
        ))}
      </ul>
    </Card>
  );
}
