import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { count, dateTime } from '../../rules/format';
import { dayText, SEARCH_FIELDS, searchRequest, SOURCE_TYPES, STATED_SEARCH_FIELDS } from '../../rules/protocol';
import { searchGap } from '../../rules/protocol-outline';
import { Button } from '../../ui/controls';
import { TextPassage } from './text-passage';
import { useEdits } from './use-edits';
import { useMayEdit } from './use-may-edit';

type Search = Schemas['ProtocolSearch'];

const searchText = ({ source = 'Unnamed source', details: { platform, searchedOn } }: Search): string =>
  [source, platform && `through ${platform}`, searchedOn && `on ${dayText(searchedOn)}`].filter(Boolean).join(', ');

function originText({ origin, sourceType, importIds, recordedAt }: Search): string {
  const type = sourceType === 'update' ? '' : `${SOURCE_TYPES[sourceType]} · `;
  if (importIds.length > 0) return `${type}${count(importIds.length, 'file')}, imported ${dateTime(recordedAt)}`;
  return type + (origin === 'externalStep' ? 'a step done elsewhere' : 'no file was imported');
}

export function SearchPassage({ search }: { search: Search }) {
  const { api } = useProject();
  const { id: searchId, version: baseVersion, origin, source, sourceType, details } = search;
  const isStated = origin === 'stated';
  const gap = useMayEdit() && searchGap(search);
  const remove = () => api.post('/protocol/searches', {}, { searchId, baseVersion }, { label: 'Remove a search' });
  return (
    <TextPassage
      draft={useEdits(`search ${searchId}`)}
      fields={isStated ? STATED_SEARCH_FIELDS : SEARCH_FIELDS}
      stored={isStated ? { ...details, source, sourceType } : details}
      action={`Edit the search of ${source ?? 'an unnamed source'}`}
      onSave={(values) => api.post('/protocol/searches', {}, { searchId, baseVersion, ...searchRequest(values) })}
      footer={
        <div class="grow">
          {isStated ? (
            <Button kind="quiet" confirm="Remove this search from the protocol?" onClick={remove}>
              Remove
            </Button>
          ) : (
            <small>The search of {source ?? 'an unnamed source'}</small>
          )}
        </div>
      }
    >
      <p>
        {searchText(search)}. {gap && <span class="gap">{gap}</span>}
      </p>
      <small>{originText(search)}</small>
      {details.strategy && (
        <details>
          <summary>Strategy</summary>
          <p class="lines strategy">{details.strategy}</p>
        </details>
      )}
    </TextPassage>
  );
}
