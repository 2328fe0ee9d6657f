// What can be done with all studies of a filtered list.
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';
import { ExportDialog } from './export-dialog';
import { addressOf, isFiltered, type Filters, type Stage } from '../../components/study/filters';
import { TagDialog } from './tag-dialog';

type Props = { filters: Filters; stage?: Stage; isEmpty: boolean };

export function ResultActions({ filters, stage, isEmpty }: Props) {
  const { stages, link, archived, hasRole } = useProject();
  const [dialog, setDialog] = useState<'tag' | 'export'>();
  const screening = stage ?? stages.find(({ profileId }) => profileId);
  const isEditable = !archived && !filters['removed'];
  const mayNeedVotes =
    ['none', 'second'].includes(filters['vote'] ?? 'none') &&
    !['Included', 'Excluded'].includes(filters['outcome'] ?? '');
  const mayScreen = isEditable && mayNeedVotes && isFiltered(filters) && hasRole('reviewer');
  const close = () => setDialog(undefined);
  // Removing a tag can empty the list while its dialog shows the result.
  if (isEmpty && !dialog) return null;
  return (
    <>
      {mayScreen && screening?.profileId && (
        <Button onClick={() => location.assign(link('screen-list', screening.id) + addressOf(filters))}>
          Screen these
        </Button>
      )}
      {isEditable && <Button onClick={() => setDialog('tag')}>Tag all</Button>}
      <Button onClick={() => setDialog('export')}>Export list</Button>
      {dialog === 'tag' && <TagDialog filters={filters} onClose={close} />}
      {dialog === 'export' && <ExportDialog filters={filters} onClose={close} />}
    </>
  );
}
