import type { Schemas } from '@evidenced/client';
import { StudyText } from '../study/study';
import { useHighlights } from '../study/highlights';
import { FullText } from './full-text';

/** The record and its full text, which stay in view beside a form. */
export function StudySource({ study }: { study: Schemas['StudyView'] }) {
  const { matcher } = useHighlights();
  return (
    <div class="stack study-source">
      <StudyText study={study} />
      <FullText key={study.id} study={study.id} matcher={matcher} withLinked />
    </div>
  );
}
