// Two records side by side, with the state of their review.
import type { ComponentChildren } from 'preact';
import { useProject } from '../../api/context';
import { STUDY_FIELDS } from '../../rules/file-options';
import { Table } from '../../ui/layout';
import { markedDifferences } from './differences';
import type { Stage, Study } from './filters';
import { isIn } from './status';
import { StatusBadge } from './status-badge';

const FIELDS = ['title', 'authors', 'year', 'journal', 'volume', 'issue', 'pages', 'doi', 'pmid', 'abstract'] as const;

type Reference = Partial<Record<(typeof FIELDS)[number], string | number | null>>;

function rowsOf(records: Reference[], pair: Study[], stages: Stage[]): ComponentChildren[][] {
  const fields = FIELDS.filter((field) => records.some((record) => record[field])).map((field) => {
    const [a = '', b = ''] = records.map((record) => String(record[field] ?? ''));
    return [<small>{STUDY_FIELDS[field]}</small>, ...markedDifferences(a, b)];
  });
  const states = stages
    .filter((stage) => pair.some((study) => isIn(study, stage)))
    .map((stage) => [<small>{stage.name}</small>, ...pair.map((study) => <StatusBadge study={study} stage={stage} />)]);
  return [...fields, ...states];
}

/** `studies` are the same two records, where both are in the review. */
export function ComparisonTable({ records, studies = [] }: { records: Reference[]; studies?: Study[] }) {
  const { stages, link } = useProject();
  const rows = rowsOf(records, studies, stages);
  const links = studies.map(({ id }, side) => <a href={link('studies', id)}>Open {side === 0 ? 'A' : 'B'}</a>);
  return (
    <div class="record-comparison">
      <Table columns={['Field', 'Record A', 'Record B']} rows={links.length > 0 ? [...rows, ['', ...links]] : rows} />
    </div>
  );
}
