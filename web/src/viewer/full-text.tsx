import type { Schemas } from '@evidenced/client';
import { useLayoutEffect, useState } from 'preact/hooks';
import { DownloadFile } from '../files/download-file';
import { useFiles } from '../files/transfer';
import type { Matcher } from '../screening/highlighted';
import { Loaded, Note } from '../ui/layout';
import { NoFullText } from './no-full-text';
import { onShowPassage, type Passage } from './passage';
import { PdfPane } from './pdf-pane';

export type FullTextProps = {
  study: string;
  matcher?: Matcher;
  /** Called when the user has recorded that the full text cannot be retrieved. */
  onNotRetrieved?: () => void;
};

const isPdf = (file: Schemas['FileView']) => file.mediaType === 'application/pdf';

/** Merged duplicates often have the same paper. */
const distinct = (files: Schemas['FileView'][]) =>
  files.filter((file, at) => files.findIndex(({ sha256 }) => sha256 === file.sha256) === at);

/** A study's files, one at a time. A page has one of these, keyed by the study. */
export function FullText({ study, matcher, onNotRetrieved }: FullTextProps) {
  const files = useFiles(study);
  const [chosen, setChosen] = useState<{ sha256: string; passage?: Passage }>();
  useLayoutEffect(
    () =>
      onShowPassage((passage) => {
        // A copy, so that showing the same passage again scrolls again.
        setChosen({ sha256: passage.sha256, passage: { ...passage } });
      }),
    [],
  );
  const items = distinct(files.value?.items ?? []);
  const reports = items.filter(({ kind }) => kind === 'report');
  const wanted = items.find(({ sha256 }) => sha256 === chosen?.sha256);
  const file = wanted ?? items.find(isPdf) ?? items[0];
  const remedies = (reason: string) => (
    <NoFullText
      study={study}
      reason={reason}
      onAttached={(sha256) => files.reload().then(() => setChosen({ sha256 }))}
      onNotRetrieved={onNotRetrieved}
    />
  );

  return (
    <section class="card stack tight full-text" aria-label="Files of the study">
      <Loaded from={files}>
        {() => (
          <>
            {reports.length === 0 && remedies('No full text is attached to this study.')}
            {chosen?.passage && !wanted && (
              <Note tone="warn">The quoted file is no longer attached to this study.</Note>
            )}
          </>
        )}
      </Loaded>
      {file && (
        <>
          <div class="row tight">
            <select
              class="grow"
              aria-label="File"
              value={file.sha256}
              onChange={(event) => setChosen({ sha256: event.currentTarget.value })}
            >
              {items.map(({ sha256, name, kind }) => (
                <option value={sha256}>{kind === 'report' ? name : `${name} (supplement)`}</option>
              ))}
            </select>
            <DownloadFile file={file} />
          </div>
          {isPdf(file) ? (
            <PdfPane
              key={file.sha256}
              file={file}
              matcher={matcher}
              passage={wanted && chosen?.passage}
              whenUnreadable={
                reports.length === 1 && reports[0] === file && remedies('The study has no other full text.')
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
