import { useGet } from '../../api/query';
import { useUpdate } from '../../components/versions/use-update';
import { dateTime } from '../../rules/format';
import { dayText } from '../../rules/protocol';
import { Badge, Card, ErrorNote, Table } from '../../ui/layout';

const badgeOf = (isSearched: boolean) => (
  <Badge tone={isSearched ? 'good' : 'warn'}>{isSearched ? 'Searched again' : 'Not yet'}</Badge>
);

export function SearchedSources() {
  const { value: sources, error } = useGet('/update/sources', {});
  const { value: update } = useUpdate();
  if (!sources?.items.length) return <ErrorNote error={error} />;
  return (
    <Card title="Sources">
      <Table
        columns={['Source', 'Last searched', ...(update ? [`Since “${update.version.name}”`] : [])]}
        rows={sources.items.map(({ source, lastSearchedOn, lastRecordedAt, searchedForUpdate, imported }) => [
          source,
          lastSearchedOn ? dayText(lastSearchedOn) : `No date given; recorded on ${dateTime(lastRecordedAt)}`,
          ...(update ? [imported ? '' : badgeOf(searchedForUpdate)] : []),
        ])}
      />
    </Card>
  );
}
