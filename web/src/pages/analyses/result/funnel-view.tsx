import { useProject } from '../../../api/context';
import { Button } from '../../../ui/controls';
import { Empty } from '../../../ui/layout';
import { Plot } from './plot';
import { useUpdate, type Result } from './use-result';

const FEWEST_ON_REQUEST = 3;
const FEWEST = 10;

export function FunnelView({ result }: { result: Result }) {
  const { archived } = useProject();
  const update = useUpdate(result);
  const { smallStudyTests } = result.analysis.definition;
  const studyCount = result.pooled?.studyCount ?? 0;
  const isOptional = studyCount >= FEWEST_ON_REQUEST && studyCount < FEWEST;
  return (
    <>
      {result.funnelSvg ? (
        <>
          <Plot label="Funnel plot" svg={result.funnelSvg} result={result} />
          <small>
            A lopsided funnel can mean that small studies went unpublished, or that they really differ from large ones.
            {result.testsEffect && ' The first is likelier if the gap is in the white area, where p is above 0.10.'}
          </small>
        </>
      ) : (
        <Empty>
          A funnel plot needs {result.totals !== 'all' && 'a total of '}ten studies. With fewer, its shape is mostly
          chance.
        </Empty>
      )}
      {isOptional && (
        <div class="row">
          <Button disabled={archived} onClick={() => update({ smallStudyTests: !smallStudyTests })}>
            {smallStudyTests ? 'Remove the funnel plot and its tests' : 'Draw it anyway, with its tests'}
          </Button>
        </div>
      )}
    </>
  );
}
