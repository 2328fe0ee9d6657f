// Two records side by side, with the state of their review.
import type { ComponentChildren } from 'preact';
import { useProject } from '../context';
import { STUDY_FIELDS } from '../import/file-options';
import { Loaded, Table } from '../ui/layout';
import { useRead } from '../ui/query';
import { markedDifferences } from './differences';
import type { Stage, Study } from './filters';
import { isIn } from './status';
import { StatusBadge } from './status-badge';

const FIELDS = ['title', 'authors', 'year', 'journal', 'volume', 'issue', 'pages', 'doi', 'pmid', 'abstract'] as const;

function rowsOf(pair: Study[], stages: Stage[]): ComponentChildren[][] {
  const fields = FIELDS.filter((field) => pair.some((study) => study[field])).map((field) => {
    const [a = '', b = ''] = pair.map((study) => String(study[field] ?? ''));
    return [<small>{STUDY_FIELDS[field]}</small>, ...markedDifferences(a, b)];
  });
  const states = stages
    .filter((stage) => pair.some((study) => isIn(study, stage)))
    .map((stage) => [<small>{stage.name}</small>, ...pair.map((study) => <StatusBadge study={study} stage={stage} />)]);
  return [...fields, ...states];
}

export function Comparison({ a, b }: { a: string; b: string }) {
  const { api, stages, link } = useProject();
  const read = useRead(['comparison', a, b], () =>
    Promise.all([a, b].map((study) => api.get('/studies/{study}', { study }, { details: true }))),
  );
  const links = [a, b].map((study, side) => <a href={link('studies', study)}>Open {side === 0 ? 'A' : 'B'}</a>);
  return (
    <div class="record-comparison">
      <Loaded from={read}>
        {(pair) => (
          <Table columns={['Field', 'Record A', 'Record B']} rows={[...rowsOf(pair, stages), ['', ...links]]} />
        )}
      </Loaded>
    </div>
  );
}
