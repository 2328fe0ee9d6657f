// The criteria of a chain of screening stages: one card while they are the same, and otherwise one for each.
import type { OperationView } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { ErrorNote } from '../../ui/layout';
import { OperationProgress } from '../../ui/operation';
import { publishedAlike, runsOf, shares, type Edited, type Profile } from './criteria';
import { CriteriaDialog } from './criteria-dialog';
import { useCriteriaEdit } from './criteria-edit';
import { previewCriteria, publishCriteria, type Preview } from './criteria-publication';
import { HalfPublished } from './half-published';
import { ProfileCard } from './profile-card';

/** Key it by the chain's ids: it has hooks for each profile. */
export function CriteriaCards({ chain }: { chain: Profile[] }) {
  const { api, stages } = useProject();
  const edits = chain.map(useCriteriaEdit);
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

  async function preview(chosen: Edited[]) {
    setFailure(undefined);
    setPreviews(await previewCriteria(api, chosen, setOperation));
  }

  async function publish(data: FormData) {
    const operations: (string | undefined)[] = [];
    try {
      await publishCriteria(api, previews!, data, (id) => operations.push(id));
    } catch (error) {
      if (operations.length === 0) throw error;
      setFailure(error);
    }
    setPreviews(undefined);
    setIsSeparate(false);
    for (const id of operations) if (id) await api.succeeded(id, setOperation).catch(setFailure);
  }

  return (
    <>
      {edits.map((edit) => (
        <HalfPublished key={edit.view.id} edit={edit} chain={chain} onPreview={preview} />
      ))}
      <ErrorNote error={failure} />
      {groups.map((group) => (
        <ProfileCard
          key={group[0]!.view.id}
          edits={group}
          differing={edits.find((other) => !publishedAlike('criteria', other, group[0]!))?.view}
          isCompleted={group.some(isCompleted)}
          onSeparate={() => setIsSeparate(true)}
          onPreview={() => preview(group)}
        />
      ))}
      <OperationProgress operation={operation} />
      {previews && <CriteriaDialog previews={previews} onPublish={publish} onClose={() => setPreviews(undefined)} />}
    </>
  );
}
