import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { Button } from '../../ui/controls';

type Props = {
  kind: Schemas['BlockerKind'];
  ids: { study: string; form: string; investigator: string };
  onSettled: () => Promise<void>;
};

const REVIEWER = '/studies/{study}/forms/{form}/reviewers/{investigator}';

export function hasLeft(person: string, members: Schemas['MemberView'][]): boolean {
  return !members.some(({ investigatorId, roles }) => investigatorId === person && roles.includes('reviewer'));
}

/** Settles the unfinished work of somebody who is no longer a reviewer. */
export function AbandonedWork({ kind, ids, onSettled }: Props) {
  const { api } = useProject();
  async function withdraw() {
    const versions = (await api.all('/studies/{study}/history', { study: ids.study })).filter(
      ({ reviewerId, formId, versionId }) => reviewerId === ids.investigator && formId === ids.form && versionId,
    );
    const baseVersion = versions.sort((a, b) => Date.parse(b.at) - Date.parse(a.at))[0]?.versionId;
    if (baseVersion) await api.post(`${REVIEWER}/release`, ids, { baseVersion });
    await onSettled();
  }
  if (kind === 'draft')
    return (
      <Button
        kind="quiet"
        confirm="This person’s unsaved answers will be lost. Discard them?"
        onClick={() => api.delete(`${REVIEWER}/draft`, ids).then(onSettled)}
      >
        Discard the draft
      </Button>
    );
  if (kind !== 'incomplete' && kind !== 'needsUpdating') return null;
  return (
    <Button kind="quiet" confirm="The saved answers are kept, but no longer count. Withdraw them?" onClick={withdraw}>
      Withdraw the form
    </Button>
  );
}
