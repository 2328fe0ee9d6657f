import { useRef } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { explainStale } from '../../../api/failure';
import { useGet } from '../../../api/query';
import { useNavigate } from '../../../ui/hooks';
import { Loaded, Note, Page } from '../../../ui/layout';
import { markSaved } from '../../../ui/unsaved';
import type { Definition, Synthesis } from './kind';
import { kindOf, KINDS } from './kinds';
import { useSynthesisNames } from './use-names';

/** `id` is the synthesis to edit, or the kind of a new one. */
export function SynthesisEditorPage({ id }: { id: string }) {
  const { api, link } = useProject();
  const navigate = useNavigate();
  const list = useGet('/syntheses', {});
  // Save replaces the version that the editor opened with, although a refresh may bring a newer one.
  const opened = useRef<Synthesis | undefined>(undefined);
  if (opened.current?.id !== id) opened.current = list.value?.items.find((each) => each.id === id);
  const stored = opened.current;
  const nameOf = useSynthesisNames(stored ? [stored] : []);
  const kind = stored ? kindOf(stored.definition) : KINDS.find(({ member }) => member === id);

  async function save(definition: Definition) {
    const options = { refresh: false };
    const sent = stored
      ? api.post('/syntheses/{synthesis}', { synthesis: id }, { baseVersion: stored.version, definition }, options)
      : api.post('/syntheses', {}, { definition }, options);
    const receipt = await sent.catch(explainStale);
    markSaved(document.body);
    navigate(link('syntheses', receipt.id));
  }

  const cancel = () => navigate(stored ? link('syntheses', id) : link('analyses'));
  return (
    <Page title={stored ? `Edit “${nameOf(stored.definition)}”` : (kind?.action ?? 'Edit the synthesis')}>
      <Loaded from={list}>
        {() =>
          kind ? (
            <kind.Editor key={id} stored={stored?.definition} save={save} cancel={cancel} />
          ) : (
            <Note tone="warn">This synthesis no longer exists.</Note>
          )
        }
      </Loaded>
    </Page>
  );
}
