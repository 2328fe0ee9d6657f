import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { count } from '../../rules/format';
import { searchRequest, STATED_SEARCH_FIELDS } from '../../rules/protocol';
import { SearchPassage } from './search-passage';
import { TextPassage } from './text-passage';
import { useEdits } from './use-edits';

export function Searches({ protocol: { searches, unlistedSearches } }: { protocol: Schemas['Protocol'] }) {
  const { api } = useProject();
  return (
    <>
      {searches.length === 0 && <p class="muted">Each search is listed here when its results are imported.</p>}
      {unlistedSearches && <p class="muted">Not shown: {count(unlistedSearches, 'older search', 'older searches')}.</p>}
      {searches.map((search) => (
        <SearchPassage key={search.id} search={search} />
      ))}
      <TextPassage
        draft={useEdits('new search')}
        fields={STATED_SEARCH_FIELDS}
        stored={{ sourceType: 'database' }}
        action="Add a search that has no file"
        absent="optional"
        onSave={(values) => api.post('/protocol/searches', {}, { baseVersion: 0, ...searchRequest(values) })}
      />
    </>
  );
}
