import { useMemo, useState } from 'preact/hooks';
import { svgElements } from '../../../components/figures/svg';
import { count } from '../../../rules/format';
import { Button } from '../../../ui/controls';
import { Empty, Note } from '../../../ui/layout';
import type { ViewProps } from '../syntheses/kind';
import { SynthesisDownloads } from '../syntheses/synthesis-downloads';
import { CountTable } from './count-table';
import { StudiesDialog } from './studies-dialog';

type Opened = Pick<ViewProps['result']['summary']['groups'][number], 'name' | 'studies'>;

export function CountView({ result }: ViewProps) {
  const [opened, setOpened] = useState<Opened>();
  const counts = result.counts!;
  const { rows, uncounted, problem } = counts;
  const open = (cell: number) => setOpened(result.summary.groups[cell]);
  // The table below opens the same cells by keyboard.
  const pages = useMemo(
    () =>
      result.figurePages?.map((svg) =>
        svgElements(svg, ({ index, whole }) => (
          <g class="count-cell" onClick={() => open(index)}>
            {whole()}
          </g>
        )),
      ),
    [result],
  );
  if (!rows) return <Note tone="warn">{problem}</Note>;
  return (
    <>
      {uncounted.length > 0 && (
        <Note tone="warn">
          <span class="grow">
            {count(uncounted.length, 'included study has', 'included studies have')} no current final answers, and{' '}
            {uncounted.length === 1 ? 'is' : 'are'} not counted.
          </span>
          <Button onClick={() => setOpened({ name: 'Not counted', studies: uncounted })}>Show which</Button>
        </Note>
      )}
      {counts.studyCount === 0 ? (
        <Empty>No study has final answers yet.</Empty>
      ) : (
        <>
          <p>{counts.sentence}</p>
          {pages && (
            <div class="scroll plot count-figure" role="img" aria-label={result.summary.name} tabIndex={0}>
              {pages}
            </div>
          )}
          <CountTable counts={counts} rows={rows} onOpen={open} />
          <small>{!pages && counts.note} Click a number to see its studies.</small>
          <SynthesisDownloads result={result} />
        </>
      )}
      {opened && <StudiesDialog name={opened.name} studies={opened.studies} onClose={() => setOpened(undefined)} />}
    </>
  );
}
