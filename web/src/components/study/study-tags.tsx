// A study's tags, with the means to add and remove one's own.
import type { Schemas } from '@evidenced/client';
import { useId } from 'preact/hooks';
import { useProject } from '../../api/context';
import { textOf } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { ErrorNote } from '../../ui/layout';
import { useRead, useGet } from '../../api/query';

/** `loaded` are its tags, if they have just been read. */
type Props = { study: string; loaded?: Schemas['TagView'][]; hidesForm?: boolean };

export function StudyTags({ study, loaded, hidesForm }: Props) {
  const { api, link, archived, hasRole } = useProject();
  const read = useRead(
    ['study tags', study],
    async () => ({
      study,
      ...(await api.get('/studies/{study}/tags', { study })),
    }),
    loaded && { initialData: { study, tags: loaded }, staleTime: Infinity },
  );
  const known = useGet('/tags', {}, undefined, { gcTime: 60_000 });
  const action = useAction();
  const suggestions = useId();
  const tags = read.value?.study === study ? read.value.tags : [];
  const send = action.run;

  function add(form: HTMLFormElement) {
    const data = new FormData(form);
    const field = form.elements.namedItem('name') as HTMLInputElement;
    return send(async () => {
      const name = textOf(data, 'name');
      field.value = '';
      try {
        await api.post('/studies/{study}/tags', { study }, { name, shared: data.has('shared') });
      } catch (error) {
        field.value ||= name;
        throw error;
      }
    });
  }

  return (
    <div class="stack tight" role="group" aria-label="Tags">
      <div class="row tight">
        {tags.map(({ name, own, shared }) => (
          <span key={name} class="tag">
            <a href={`${link('studies')}?${new URLSearchParams({ tag: name })}`}>{name}</a>
            <small>{shared ? 'shared' : 'private'}</small>
            {own && !archived && (
              <button
                type="button"
                class="quiet"
                aria-label={`Remove the tag ${name}`}
                onClick={() => send(() => api.post('/studies/{study}/tags/remove', { study }, { name }))}
              >
                ×
              </button>
            )}
          </span>
        ))}
      </div>
      {!archived && !hidesForm && (
        <form
          class="row tight"
          onSubmit={(event) => {
            event.preventDefault();
            void add(event.currentTarget);
          }}
        >
          <input
            class="grow tag-name"
            name="name"
            aria-label="New tag"
            placeholder="New tag"
            list={suggestions}
            autocomplete="off"
            required
            maxLength={33}
            onKeyDown={(event) => event.key === 'Escape' && event.currentTarget.blur()}
          />
          <datalist id={suggestions}>
            {known.value?.tags.map(({ name }) => (
              <option key={name} value={name} />
            ))}
          </datalist>
          {hasRole('admin', 'reviewer', 'reconciler', 'queryReviewer') && (
            <label class="row tight">
              <input type="checkbox" name="shared" /> Share
            </label>
          )}
          <button aria-disabled={action.busy || undefined}>Add tag</button>
        </form>
      )}
      <ErrorNote error={action.error ?? read.error} />
    </div>
  );
}
