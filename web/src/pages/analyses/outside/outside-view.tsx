import { useProject } from '../../../api/context';
import { savedName } from '../../../components/exports/downloads';
import { svgUrl } from '../../../components/exports/raster';
import { Button, Download } from '../../../ui/controls';
import { Note } from '../../../ui/layout';
import type { ViewProps } from '../syntheses/kind';
import { studiesText } from '../wording';
import { exportFile, EXPORTS, isEntered } from './sources';

export function OutsideView({ result, update }: ViewProps) {
  const { api, link, archived } = useProject();
  const { id, definition } = result.synthesis;
  const outside = definition.outside!;
  const { source } = outside;
  const { data, problem, outdated, estimateText } = result.outside!;
  const fileName = savedName([definition.name], 'csv');

  /** Records that the result is of the data that this page shows. */
  const record = () =>
    update({ ...definition, outside: { ...outside, source: { ...source, dataId: data!.id, asOf: data!.asOf } } });

  async function downloadCurrent() {
    const file = await exportFile(api, source, data!.asOf);
    if (!archived && !isEntered(outside) && source.dataId !== data!.id) await record();
    return file;
  }

  const current = data && (
    <Download name={fileName} load={downloadCurrent}>
      Download the current export
    </Download>
  );
  if (!isEntered(outside))
    return (
      <>
        {problem ? (
          <Note tone="warn">{problem}</Note>
        ) : (
          <p>
            {EXPORTS[source.export]}, with {studiesText(data!.studyCount)}. Download it, compute the result in your own
            program, and enter that here.
          </p>
        )}
        {outdated && data && <Note tone="warn">The data have changed since they were downloaded.</Note>}
        <div class="row tight">
          {current}
          {source.dataId && !archived && (
            <a class="button primary" href={link('syntheses', id, 'edit')}>
              Enter the result
            </a>
          )}
        </div>
      </>
    );
  return (
    <>
      {outdated && (
        <Note tone="warn">
          <span class="grow">
            This result is outdated. {problem ?? 'Its data have changed: compute it again, and edit it.'}
          </span>
          {current}
          {data && (
            <Button
              disabled={archived}
              confirm={`Is this the result of the current export, with ${studiesText(data.studyCount)}?`}
              onClick={record}
            >
              Mark as up to date
            </Button>
          )}
        </Note>
      )}
      {estimateText && (
        <p>
          <strong>{estimateText}</strong>
        </p>
      )}
      {outside.text?.split('\n').map((line) => line.trim() && <p>{line}</p>)}
      {result.outside!.figureLeftOut && (
        <Note tone="warn">The figure cannot be shown. {result.outside!.figureLeftOut}</Note>
      )}
      {result.figurePages?.map((svg) => (
        <figure class="outside-figure">
          <img src={svgUrl(svg)} alt={outside.caption} />
          <figcaption>{outside.caption}</figcaption>
        </figure>
      ))}
      {outside.method && <small>Method: {outside.method}</small>}
      <div class="row tight">
        <Download name={fileName} load={() => exportFile(api, source, source.asOf!)}>
          Download the export that it was computed from
        </Download>
      </div>
    </>
  );
}
