// Removes a member who leaves, after a preview of what stays and what is freed.
import type { OperationView, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { count } from '../../rules/format';
import { Button, Form } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { useLoad } from '../../ui/hooks';
import { Loaded, Note } from '../../ui/layout';
import { OperationProgress } from '../../ui/operation';

type Props = { member: Schemas['MemberView']; name: string; onClose: () => void; onDone: () => void };

export function LeavingDialog({ member: { investigatorId, version, roles }, name, onClose, onDone }: Props) {
  const { api, stages, link } = useProject();
  const [operation, setOperation] = useState<OperationView>();
  async function run(request: Schemas['ReleaseMemberRequest']): Promise<Schemas['WithdrawalCounts']> {
    const { id } = await api.post('/members/{investigator}/release', { investigator: investigatorId }, request);
    const { result } = await api.succeeded(id, setOperation).finally(() => setOperation(undefined));
    return result!.withdrawal!;
  }
  const preview = useLoad(() => run({ dryRun: true }));
  const stageName = (id: string) => `“${stages.find((stage) => stage.id === id)?.name ?? 'A new stage'}”`;
  return (
    <Dialog title={roles.length > 0 ? `${name} leaves the review` : `Free the forms of ${name}`} onClose={onClose}>
      <Loaded from={preview}>
        {({ keptVotes = 0, keptForms = 0, forms, completedStages = [] }) => (
          <>
            <p>
              <b>Stays:</b> {count(keptVotes, 'vote')}, {count(keptForms, 'completed form')}, and the decisions and
              final answers that they recorded.
            </p>
            <p>
              <b>Goes to the other reviewers:</b> {count(forms, 'unfinished form')}, and the studies that they have
              open. Their drafts are set aside.
            </p>
            {completedStages.length > 0 ? (
              <Note tone="warn">
                <span class="grow">First reopen {completedStages.map(stageName).join(', ')}.</span>
                <a href={link('stages')}>Open the stages</a>
              </Note>
            ) : (
              <Form
                submit={roles.length > 0 ? 'Remove and free the rest' : 'Free the forms'}
                onSubmit={() => run({ base: { version } }).then(onDone)}
              >
                {roles.length > 0 && <p>They can no longer open this project. You can give them a role again later.</p>}
              </Form>
            )}
          </>
        )}
      </Loaded>
      <OperationProgress operation={operation} />
      <div class="row">
        <Button onClick={onClose}>Close</Button>
      </div>
    </Dialog>
  );
}
