import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { savedName } from '../../../components/exports/downloads';
import { Download } from '../../../ui/controls';
import { Badge, Card, Note, Table } from '../../../ui/layout';
import { StepStudies } from './step-studies';
import type { Changes } from './use-changes';

const STATUS = { unchanged: 'Unchanged', changed: 'Changed', added: 'New analysis', deleted: 'Deleted' };

const resultText = ({ measureName, text }: Schemas['PooledTotals']) => `${measureName}: ${text}`;

export function AnalysisChange({ change, changes }: { change: Schemas['AnalysisChange']; changes: Changes }) {
  const { link } = useProject();
  const { analysisId, name, status, before, after, steps, warning, stepsSvg } = change;
  const ends = [
    { label: changes.from.name, totals: before },
    { label: changes.to?.name ?? 'Now', totals: after },
  ];
  return (
    <Card
      title={name}
      actions={
        <>
          <Badge tone={status === 'unchanged' ? undefined : 'info'}>{STATUS[status]}</Badge>
          {after && !changes.to && <a href={link('analyses', analysisId)}>See the forest plot</a>}
          {stepsSvg && (
            <Download
              kind="quiet"
              name={savedName([name, 'Changes'], 'svg')}
              load={async () => new Blob([stepsSvg], { type: 'image/svg+xml' })}
            >
              Download SVG
            </Download>
          )}
        </>
      }
    >
      <dl class="then-and-now">
        {ends.map(({ label, totals }) => (
          <div>
            <dt>
              {label}
              {totals && ` · ${totals.measureName}`}
            </dt>
            <dd>{totals?.text ?? 'No such analysis'}</dd>
          </div>
        ))}
      </dl>
      {warning && <Note tone="warn">{warning}</Note>}
      {stepsSvg && (
        <img
          class="diagram steps-picture"
          alt={`The steps of ${name}. Their numbers are in the table below.`}
          src={`data:image/svg+xml,${encodeURIComponent(stepsSvg)}`}
        />
      )}
      {steps.length > 0 && (
        <Table
          columns={['Step', 'Studies', 'Result after this step']}
          rows={steps.map((step) => [
            step.title,
            <StepStudies step={step} changes={changes} />,
            <>
              {step.totals.measureName === before?.measureName ? step.totals.text : resultText(step.totals)}
              {step.details?.map((sentence) => (
                <div key={sentence} class="muted">
                  {sentence}
                </div>
              ))}
            </>,
          ])}
        />
      )}
      {steps.slice(1).some(({ details }) => details?.length) && (
        <p class="muted">Each step is compared with the one before it.</p>
      )}
    </Card>
  );
}
