// Screening the studies that the filters in the address choose.
import { useMemo } from 'preact/hooks';
import { useProject } from '../../api/context';
import { addressOf, type Stage } from '../../components/study/filters';
import { useQueryState } from '../../ui/location';
import { PickedList } from './picked-list';
import { QueuePage } from './queue-page';

export function ScreenListPage({ stage }: { stage: Stage }) {
  const { api } = useProject();
  const [filters] = useQueryState();
  const list = useMemo(() => new PickedList(api, stage.id, filters), [api, stage.id, addressOf(filters)]);
  return <QueuePage stage={stage} list={list} />;
}
