// One run, with its model and prompt.
import type { ComponentChildren } from 'preact';
import { useProject } from '../../../api/context';
import { count, dateTime } from '../../../rules/format';
import { readCount, triedCount } from '../../../rules/model-reading';
import { Download } from '../../../ui/controls';
import { Loaded, Page } from '../../../ui/layout';
import { useOpenCount, useRunReport } from './differences';
import { hostOf } from './endpoint-fields';
import { RunCard } from './run-card';
import type { Reader } from './use-reader';

type Props = { run: string; reader: Reader; onRead: () => Promise<void>; children: ComponentChildren };

export function RunView({ run, reader, onRead, children }: Props) {
  const { api } = useProject();
  const report = useRunReport(run);
  const { value } = report;
  useOpenCount(value?.open);
  const isReading = reader.progress !== undefined;
  const read = value ? readCount(value) : 0;
  const records = count(value ? triedCount(value) + value.unread : 0, 'abstract');
  const title = isReading ? 'The model is reading' : `The model has read ${read.toLocaleString('en')} of ${records}`;
  const isPaused = !isReading && !reader.isWaiting && value && value.unread > 0 && !value.outdated;
  const paused = isPaused ? ' It has paused, so that you can judge whether to go on.' : '';
  return (
    <Page
      title={value ? title : 'Second reading'}
      lead={`It did not see your decisions, and it changes none.${paused}`}
    >
      {isReading && (
        <p role="status">It has read {count(reader.progress!, 'more abstract')}. Leaving this page pauses it.</p>
      )}
      {children}
      <Loaded from={report}>
        {(loaded) => (
          <>
            <RunCard report={loaded} reader={reader} onRead={onRead} />
            <details class="run-details">
              <summary>Model and prompt</summary>
              <div class="stack">
                <p>
                  {loaded.run.model} at {hostOf(loaded.run.origin)}, started {dateTime(loaded.run.startedAt)}
                </p>
                <p class="lines">{loaded.run.prompt}</p>
                <div>
                  <Download name="readings.csv" load={() => api.file('/exports/readings.csv', {})}>
                    Download all readings
                  </Download>
                </div>
              </div>
            </details>
          </>
        )}
      </Loaded>
    </Page>
  );
}
