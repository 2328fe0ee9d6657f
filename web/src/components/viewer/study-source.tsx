import type { Schemas } from '@evidenced/client';
import { FilesCard } from '../full-texts/files-card';
import { ReportsCard } from '../prisma/reports-card';
import { useHighlights, type Highlights } from '../study/highlights';
import { hitMatcher } from '../study/hits';
import { StudyText } from '../study/study';
import { FullText } from './full-text';
import type { Panes } from './use-panes';

export type SourceOptions = {
  /** Of a page that has their switch. They then mark the record too. */
  highlights?: Highlights;
  onNotRetrieved?: () => void;
};

type Props = SourceOptions & { study: Schemas['StudyView']; panes: Panes; withLinked: boolean };

/** A workspace's paper. The record lies over it, so that the paper keeps its place. */
export function StudySource({ study, panes, withLinked, highlights, onNotRetrieved }: Props) {
  const own = useHighlights();
  const { matcher } = highlights ?? own;
  const isCovered = Boolean(panes.hasFile) && panes.isRecordOpen;
  const record = <StudyText study={study} matcher={highlights?.shown ? hitMatcher(study, matcher) : undefined} />;
  return (
    <div class={`workspace-source ${panes.hasFile === false ? 'without-file' : ''}`}>
      {isCovered && (
        <section class="stack record-panel" aria-label="Record">
          {record}
          <ReportsCard study={study.id} />
          <FilesCard study={study.id} />
        </section>
      )}
      <div class="paper" inert={isCovered}>
        <FullText study={study.id} matcher={matcher} withLinked={withLinked} onNotRetrieved={onNotRetrieved} />
      </div>
      {panes.hasFile === false && record}
    </div>
  );
}
