import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Filters, Stage, Study } from '../../components/study/filters';
import { StudyRow } from './study-row';
import { useVirtualRows } from './use-virtual-rows';

const COLUMNS = { title: 'Title', author: 'Authors', year: 'Year' };
const ROWS_AHEAD = 30;

type Props = {
  listKey: string;
  studies: Study[];
  stage?: Stage;
  filters: Filters;
  onChange: (changes: Filters) => void;
  hasMore: boolean;
  loadMore?: () => void;
};

export function StudyTable({ listKey, studies, stage, filters, onChange, hasMore, loadMore }: Props) {
  const body = useRef<HTMLTableSectionElement>(null);
  const [top, setTop] = useState(0);
  useLayoutEffect(() => setTop(Math.round(body.current!.getBoundingClientRect().top + scrollY)));
  const rows = useVirtualRows(listKey, studies.length, top);
  const shown = rows.getVirtualItems();
  const [first, last] = [shown[0], shown.at(-1)];
  useEffect(() => {
    if ((last?.index ?? 0) + ROWS_AHEAD >= studies.length) loadMore?.();
  });

  const sort = filters['sort'] ?? 'title';
  const direction = filters['descending'] ? 'descending' : 'ascending';
  const sortBy = (column: string) =>
    onChange({ sort: column, descending: sort === column && !filters['descending'] ? 'true' : '' });
  return (
    <table class="studies" aria-label="Studies" aria-rowcount={hasMore ? -1 : studies.length + 1}>
      <thead>
        <tr aria-rowindex={1}>
          {Object.entries(COLUMNS).map(([column, label]) => (
            <th scope="col" aria-sort={sort === column ? direction : undefined}>
              <button type="button" class="quiet" onClick={() => sortBy(column)}>
                {label}
              </button>
            </th>
          ))}
          <th scope="col">Status</th>
        </tr>
      </thead>
      <tbody ref={body}>
        <tr aria-hidden="true" style={{ height: `${first ? first.start - top : 0}px` }} />
        {shown.map(({ index }) => (
          <StudyRow
            key={studies[index]!.id}
            study={studies[index]!}
            index={index}
            stage={stage}
            measure={rows.measureElement}
          />
        ))}
        <tr aria-hidden="true" style={{ height: `${last ? rows.getTotalSize() - (last.end - top) : 0}px` }} />
      </tbody>
    </table>
  );
}
