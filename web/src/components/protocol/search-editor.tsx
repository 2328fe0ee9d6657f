import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { isDescribed, SEARCH_FIELDS, STATED_SEARCH_FIELDS, type Values } from '../../rules/protocol';
import { Button } from '../../ui/controls';
import { TextEditor } from './text-editor';
import { TextList } from './text-list';

/** The request for the values of SEARCH_FIELDS or STATED_SEARCH_FIELDS. */
export const searchRequest = ({ source, sourceType, ...details }: Values) =>
  ({ source, sourceType, details }) as Omit<Schemas['DescribeSearchRequest'], 'baseVersion'>;

export function SearchEditor({ search }: { search: Schemas['ProtocolSearch'] }) {
  const { api } = useProject();
  const { id: searchId, version: baseVersion, origin, source, sourceType, details } = search;
  const isStated = origin === 'stated';
  return (
    <TextEditor
      name={`search ${searchId}`}
      fields={isStated ? STATED_SEARCH_FIELDS : SEARCH_FIELDS}
      stored={isStated ? { ...details, source, sourceType } : details}
      editLabel={isDescribed(search) ? 'Edit the search' : 'Describe the search'}
      onSave={(values) => api.post('/protocol/searches', {}, { searchId, baseVersion, ...searchRequest(values) })}
      actions={
        isStated && (
          <Button
            kind="quiet"
            confirm="Remove this search from the protocol?"
            onClick={() => api.post('/protocol/searches', {}, { searchId, baseVersion }, { label: 'Remove a search' })}
          >
            Remove
          </Button>
        )
      }
    >
      <TextList fields={SEARCH_FIELDS} values={details} />
    </TextEditor>
  );
}
