// The criteria of a chain of screening stages: one editor while they are the same, and otherwise one for each.
import type { OperationView } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { ErrorNote } from '../../../ui/layout';
import { OperationProgress } from '../../../ui/operation';
import { Passage } from '../passage';
import { useMayEdit } from '../use-may-edit';
import { namesOf, publishedAlike, runsOf, shares, type Edited, type Profile } from './criteria';
import { CriteriaDialog } from './criteria-dialog';
import { useCriteriaEdit, type CriteriaEdit } from './criteria-edit';
import { hasDecisions, previewCriteria, publishCriteria, type Preview } from './criteria-publication';
import { CriteriaText } from './criteria-text';
import { HalfPublished } from './half-published';
import { ProfileEditor } from './profile-editor';

/** Key it by the chain's ids: it has hooks for each profile. */
export function ChainCriteria({ chain, isOnly }: { chain: Profile[]; isOnly: boolean }) {
  const { api, stages } = useProject();
  const mayEdit = useMayEdit();
  const edits = chain.map(useCriteriaEdit);
  const isEdited = edits.some(({ note }) => note);
  const [isOpened, setOpened] = useState(false);
  // Edits that were begun separately must not join, and lose the focus, when their texts happen to be equal.
  const [isSeparate, setIsSeparate] = useState(() =>
    edits.some((a) => edits.some((b) => publishedAlike('criteria', a, b) && !shares('criteria', a, b))),
  );
  const [previews, setPreviews] = useState<Preview[]>();
  const [operation, setOperation] = useState<OperationView>();
  const [failure, setFailure] = useState<unknown>();
  const isCompleted = ({ view }: Edited) =>
    stages.some(({ profileId, status }) => profileId === view.id && status === 'Completed');
  const groups = runsOf(edits, (a, b) => !isSeparate && isCompleted(a) === isCompleted(b) && shares('criteria', a, b));

  function close() {
    setOpened(false);
    setIsSeparate(false);
  }

  async function preview(chosen: Edited[]) {
    setFailure(undefined);
    const found = await previewCriteria(api, chosen, setOperation);
    if (found.some(hasDecisions)) setPreviews(found);
    else await publish(found, new FormData());
  }

  async function publish(previewed: Preview[], data: FormData) {
    const operations: (string | undefined)[] = [];
    try {
      await publishCriteria(api, previewed, data, (id) => operations.push(id));
    } catch (error) {
      if (operations.length === 0) throw error;
      setFailure(error);
    }
    setPreviews(undefined);
    close();
    for (const id of operations) if (id) await api.succeeded(id, setOperation).catch(setFailure);
  }

  function cancel(group: CriteriaEdit[]) {
    for (const { discard } of group) discard();
    close();
  }

  const editors = groups.map((group) => (
    <ProfileEditor
      key={group[0]!.view.id}
      edits={group}
      differing={edits.find((other) => !publishedAlike('criteria', other, group[0]!))?.view}
      isCompleted={group.some(isCompleted)}
      onSeparate={() => setIsSeparate(true)}
      onSave={() => preview(group)}
      onCancel={() => cancel(group)}
    />
  ));
  return (
    <>
      {mayEdit &&
        edits.map((edit) => <HalfPublished key={edit.view.id} edit={edit} chain={chain} onPreview={preview} />)}
      <ErrorNote error={failure} />
      <Passage
        action={isOnly ? 'Edit the criteria' : `Edit the criteria of ${namesOf(edits)}`}
        onEdit={mayEdit ? () => setOpened(true) : undefined}
        editor={mayEdit && (isOpened || isEdited) && <div onInput={() => setOpened(true)}>{editors}</div>}
      >
        <CriteriaText chain={chain} isOnly={isOnly} />
      </Passage>
      <OperationProgress operation={operation} />
      {previews && (
        <CriteriaDialog
          previews={previews}
          onPublish={(data) => publish(previews, data)}
          onClose={() => setPreviews(undefined)}
        />
      )}
    </>
  );
}
