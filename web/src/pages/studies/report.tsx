import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { AttachButton } from '../../components/full-texts/attach-button';
import { FileRow } from '../../components/full-texts/file-row';
import { isPdf, useCanAttach, useFiles } from '../../components/full-texts/transfer';
import { RetrievalStatus } from '../../components/prisma/retrieval-status';
import type { Study } from '../../components/study/filters';
import { StudyText } from '../../components/study/study';
import { FullText } from '../../components/viewer/full-text';
import { authorYear, titleOf } from '../../rules/format';
import { withoutMarkup } from '../../rules/markup';
import { ErrorNote } from '../../ui/layout';
import { useQueryState } from '../../ui/location';

/** `shown` is the study whose page this is, which may be this report. */
type Props = { id: string; shown: Study; badge: ComponentChildren; menu: ComponentChildren };

/** One report with its files. The page's own also has its record, its paper and whether that was retrieved. */
export function Report({ id, shown, badge, menu }: Props) {
  const { link } = useProject();
  const isShown = id === shown.id;
  const other = useGet('/studies/{study}', { study: id }, undefined, { enabled: !isShown });
  const files = useFiles(id);
  const canAttach = useCanAttach();
  const [{ tab }, setQuery] = useQueryState();
  const [hasRecord, setRecord] = useState(false);
  const report = isShown ? shown : other.value;
  if (!report) return <ErrorNote error={other.error} />;
  const items = files.value?.items ?? [];
  const papers = items.filter(({ kind }) => kind === 'report');
  const isReading = isShown && tab === 'full-text' && items.some(isPdf);
  return (
    <div class={isShown ? 'study-report is-shown' : 'study-report'}>
      <div class="row">
        <b dir="auto">{authorYear(report) || 'Unnamed report'}</b>
        {badge}
        <small class="grow" dir="auto">
          {isShown ? (report.journal ?? report.publisher) : <a href={link('studies', id)}>{titleOf(report)}</a>}
        </small>
        {menu}
      </div>
      {isShown && hasRecord && <StudyText study={report} />}
      {isShown && !hasRecord && report.abstract && (
        <p class="report-abstract" dir="auto">
          {withoutMarkup(report.abstract)}
        </p>
      )}
      {isShown && (
        <div class="row report-links">
          <button type="button" class="quiet" aria-expanded={hasRecord} onClick={() => setRecord(!hasRecord)}>
            Abstract and details
          </button>
          {items.some(isPdf) && (
            <button
              type="button"
              class="quiet"
              aria-expanded={isReading}
              onClick={() => setQuery({ tab: isReading ? undefined : 'full-text' })}
            >
              Read the full text
            </button>
          )}
          {canAttach && !report.removed && (
            <AttachButton study={id} kind="supplement">
              Attach a supplement
            </AttachButton>
          )}
        </div>
      )}
      <ErrorNote error={files.error} />
      {isShown && files.value?.items.length === 0 && <small>No file is attached.</small>}
      {items.length > 0 && (
        <ul class="list">
          {items.map((file) => (
            <FileRow key={file.id} study={id} file={file} isLastReport={papers.length === 1 && papers[0] === file} />
          ))}
        </ul>
      )}
      {isShown && canAttach && !report.removed && (
        <div class="row tight">
          <small>Full text:</small> <RetrievalStatus study={id} />
        </div>
      )}
      {isReading && (
        <div class="beside-pdf">
          <FullText study={id} withLinked />
        </div>
      )}
    </div>
  );
}
