import { useLayoutEffect, useState } from 'preact/hooks';
import { cluesOf } from '../full-texts/clues';
import { DoubtNote } from '../full-texts/doubt-note';
import { DownloadFile } from '../full-texts/download-file';
import { isPdf } from '../full-texts/transfer';
import type { Matcher } from '../../ui/highlighted';
import { Button } from '../../ui/controls';
import { Icon } from '../../ui/icon';
import { Loaded, Note } from '../../ui/layout';
import { NoFullText } from './no-full-text';
import { onShowPassage, type Passage } from './passage';
import { PdfPane } from './pdf-pane';
import { useReadableFiles, type ReadableFile } from './use-readable-files';

type Props = {
  study: string;
  matcher?: Matcher;
  /** The SHA-256 of the file to open first. */
  first?: string;
  /** Also offer the files of the study's other reports. */
  withLinked?: boolean;
  /** Called when the user has recorded that the full text cannot be retrieved. */
  onNotRetrieved?: () => void;
};

function labelOf({ name, kind, check, linkedTitle }: ReadableFile): string {
  const label = check === 'flagged' ? `${name} (another paper)` : kind === 'report' ? name : `${name} (supplement)`;
  return linkedTitle === undefined ? label : `${linkedTitle}: ${label}`;
}

/** A study's files, one at a time. A page has one of these, keyed by the study. */
export function FullText({ study, matcher, first, withLinked = false, onNotRetrieved }: Props) {
  const files = useReadableFiles(study, withLinked);
  const [chosen, setChosen] = useState<{ sha256: string; passage?: Passage } | undefined>(
    first ? { sha256: first } : undefined,
  );
  const [toolsSlot, setToolsSlot] = useState<HTMLElement | null>(null);
  useLayoutEffect(
    () =>
      onShowPassage((passage) => {
        // A copy, so that showing the same passage again scrolls again.
        setChosen({ sha256: passage.sha256, passage: { ...passage } });
      }),
    [],
  );
  const items = files.value ?? [];
  // A flagged file is another paper, so it opens only on request.
  const usable = items.filter(({ check }) => check !== 'flagged');
  const isOwnReport = ({ kind, linkedTitle }: ReadableFile) => kind === 'report' && linkedTitle === undefined;
  const reports = usable.filter(isOwnReport);
  const flagged = items.find((item) => isOwnReport(item) && !usable.includes(item));
  const wanted = items.find(({ sha256 }) => sha256 === chosen?.sha256);
  const file = wanted ?? usable.find(isPdf) ?? usable[0];
  const subject = items.some(({ linkedTitle }) => linkedTitle !== undefined) ? 'report' : 'study';
  const remedies = (reason: string) => (
    <NoFullText
      study={study}
      reason={reason}
      onAttached={(sha256) => setChosen({ sha256 })}
      onNotRetrieved={onNotRetrieved}
    />
  );

  return (
    <section class="card full-text" aria-label="Files of the study">
      <Loaded from={files}>
        {() => (
          <>
            {reports.length === 0 && !flagged && remedies(`No full text is attached to this ${subject}.`)}
            {reports.length === 0 && flagged && flagged !== file && (
              <>
                {remedies(`The full text is missing: ${flagged.name} is flagged as another paper.`)}
                <p class="no-full-text">
                  <Button kind="quiet" onClick={() => setChosen({ sha256: flagged.sha256 })}>
                    Open {flagged.name} anyway
                  </Button>
                </p>
              </>
            )}
            {chosen?.passage && !wanted && (
              <Note tone="warn">The quoted file is no longer attached to this study.</Note>
            )}
          </>
        )}
      </Loaded>
      {file && (
        <>
          <div class="pdf-toolbar">
            <div class="pdf-file">
              <select
                aria-label="File"
                value={file.sha256}
                onChange={(event) => setChosen({ sha256: event.currentTarget.value })}
              >
                {items.map((item) => (
                  <option value={item.sha256}>{labelOf(item)}</option>
                ))}
              </select>
              <DownloadFile file={file}>
                <Icon name="download" />
                <span class="visually-hidden">Download</span>
              </DownloadFile>
            </div>
            <div ref={setToolsSlot} class="pdf-tools" />
          </div>
          {isPdf(file) ? (
            <PdfPane
              key={file.sha256}
              file={file}
              toolsSlot={toolsSlot}
              matcher={matcher}
              passage={wanted && chosen?.passage}
              footer={(readPages) => (
                <DoubtNote
                  study={file.linkedTitle === undefined ? study : file.studyId}
                  file={file}
                  read={() => readPages().then(cluesOf)}
                  onReplaced={(sha256) => setChosen({ sha256 })}
                />
              )}
              whenUnreadable={
                reports.length === 1 && reports[0] === file && remedies(`The ${subject} has no other full text.`)
              }
            />
          ) : (
            <Note>This file is not a PDF. Download it to read it.</Note>
          )}
        </>
      )}
    </section>
  );
}
