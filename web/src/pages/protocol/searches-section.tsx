import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { SearchEditor, searchRequest } from '../../components/protocol/search-editor';
import { TextEditor } from '../../components/protocol/text-editor';
import { count, dateTime } from '../../rules/format';
import { SOURCE_TYPES, STATED_SEARCH_FIELDS } from '../../rules/protocol';
import { Section } from './section';

function originText({ origin, sourceType, importIds, recordedAt }: Schemas['ProtocolSearch']): string {
  const type = sourceType === 'update' ? '' : `${SOURCE_TYPES[sourceType]} · `;
  if (importIds.length > 0) return `${type}${count(importIds.length, 'file')}, imported ${dateTime(recordedAt)}`;
  return type + (origin === 'externalStep' ? 'a step done elsewhere' : 'no file was imported');
}

export function SearchesSection({ protocol: { searches, unlistedSearches } }: { protocol: Schemas['Protocol'] }) {
  const { api } = useProject();
  return (
    <Section id="searches" title="Searches">
      {searches.length === 0 && <p class="muted">Each search is listed here when you import its results.</p>}
      {unlistedSearches && <p class="muted">Not shown: {count(unlistedSearches, 'older search', 'older searches')}.</p>}
      {searches.length > 0 && (
        <ul class="list">
          {searches.map((search) => (
            <li key={search.id} class="stack">
              <div>
                <h3>{search.source ?? 'Unnamed source'}</h3>
                <small>{originText(search)}</small>
              </div>
              <SearchEditor search={search} />
            </li>
          ))}
        </ul>
      )}
      <TextEditor
        name="new search"
        fields={STATED_SEARCH_FIELDS}
        stored={{ sourceType: 'database' }}
        editLabel="Add a search that has no file"
        onSave={(values) => api.post('/protocol/searches', {}, { baseVersion: 0, ...searchRequest(values) })}
      />
    </Section>
  );
}
