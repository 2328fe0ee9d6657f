import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { readClues } from '../../components/full-texts/compare';
import { DoubtNote } from '../../components/full-texts/doubt-note';
import { DownloadFile } from '../../components/full-texts/download-file';
import { isPdf, readFile, sizeText, useFiles } from '../../components/full-texts/transfer';
import { STATUSES } from '../../components/prisma/use-retrieval';
import type { Study } from '../../components/study/filters';
import { StudyText } from '../../components/study/study';
import { FullText } from '../../components/viewer/full-text';
import { authorYear, titleOf } from '../../rules/format';
import { withoutMarkup } from '../../rules/markup';
import { Icon } from '../../ui/icon';
import { ErrorNote } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { ReportMenu } from './report-menu';

/** `shown` is the study whose page this is, which may be this report. `actions` go into its ⋯ menu. */
type Props = { id: string; shown: Study; badge: ComponentChildren; actions: ComponentChildren };

/** One report with its files. The page's own also has its record, its paper and whether that was retrieved. */
export function Report({ id, shown, badge, actions }: Props) {
  const { api, link } = useProject();
  const isShown = id === shown.id;
  const other = useGet('/studies/{study}', { study: id }, undefined, { enabled: !isShown });
  const files = useFiles(id);
  const [{ tab, file: opened }, setQuery] = useQueryState();
  const [hasRecord, setRecord] = useState(false);
  const report = isShown ? shown : other.value;
  if (!report) return <ErrorNote error={other.error} />;
  const items = files.value?.items ?? [];
  const isReading = isShown && tab === 'full-text' && items.some(isPdf);
  const name = authorYear(report) || (isShown && 'This report');
  const hasPaper = items.some(({ kind }) => kind === 'report');
  const retrieval = report.retrieval && (!hasPaper || report.retrieval !== 'retrieved') && STATUSES[report.retrieval];

  function nameOf(file: Schemas['FileView']) {
    if (!isShown || !isPdf(file)) return <DownloadFile file={file}>{file.name}</DownloadFile>;
    const isOpen = isReading && opened === file.sha256;
    const query = isOpen ? { tab: undefined, file: undefined } : { tab: 'full-text', file: file.sha256 };
    return (
      <button type="button" aria-expanded={isOpen} onClick={() => setQuery(query)}>
        {file.name}
      </button>
    );
  }

  return (
    <div class={isShown ? 'study-report is-shown' : 'study-report'}>
      <div class="row">
        {name && <b dir="auto">{name}</b>}
        {badge}
        <small class="grow" dir="auto">
          {isShown ? (report.journal ?? report.publisher) : <a href={link('studies', id)}>{titleOf(report)}</a>}
        </small>
        <ReportMenu report={report} isShown={isShown} files={items}>
          {actions}
        </ReportMenu>
      </div>
      {isShown && hasRecord && <StudyText study={report} />}
      {isShown && (
        <div class="report-links report-record">
          {!hasRecord && report.abstract && (
            <p class="report-abstract" dir="auto">
              {withoutMarkup(report.abstract)}
            </p>
          )}
          <button type="button" aria-expanded={hasRecord} onClick={() => setRecord(!hasRecord)}>
            {hasRecord ? 'Less' : report.abstract ? 'More' : 'Details'}
          </button>
        </div>
      )}
      <ErrorNote error={files.error} />
      <div class="row report-links">
        {items.map((file) => (
          <span key={file.id} class="row tight">
            <Icon name="paper" /> {nameOf(file)} <small>{sizeText(file.sizeBytes)}</small>
          </span>
        ))}
        {isShown && files.value?.items.length === 0 && <small>No file is attached.</small>}
        {isShown && files.value && retrieval && <small>Full text: {retrieval.toLowerCase()}.</small>}
      </div>
      {items.map((file) => (
        <DoubtNote
          key={file.id}
          study={id}
          file={file}
          read={(signal) => readFile(api, file, signal).then(readClues)}
        />
      ))}
      {isReading && (
        <div class="beside-pdf">
          <FullText key={opened} study={id} first={opened} withLinked />
        </div>
      )}
    </div>
  );
}
