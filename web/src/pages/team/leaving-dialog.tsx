// Removes a member who leaves, after a preview of what stays and what is freed.
import type { OperationView, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { nameOf, useMembers } from '../../components/members/members';
import { count } from '../../rules/format';
import { Button, Choice, Field, Form, textOf } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { useLoad } from '../../ui/hooks';
import { Loaded, Note } from '../../ui/layout';
import { OperationProgress } from '../../ui/operation';

type Props = {
  member: Schemas['MemberView'];
  name: string;
  /** Only their forms are to be freed, if they are no longer a reviewer. */
  suggestsStaying: boolean;
  onClose: () => void;
  onDone: () => void;
};

export function LeavingDialog({ member, name, suggestsStaying, onClose, onDone }: Props) {
  const { investigatorId, version, roles } = member;
  const mayStay = roles.length > 0 && !roles.includes('reviewer');
  const [keepRoles, setKeepRoles] = useState(mayStay && suggestsStaying);
  const removes = roles.length > 0 && !keepRoles;
  const { api, stages, link } = useProject();
  const members = useMembers();
  const successors = members.filter(
    (each) => each.investigatorId !== investigatorId && each.roles.includes('reviewer'),
  );
  const [operation, setOperation] = useState<OperationView>();
  async function run(request: Schemas['ReleaseMemberRequest']): Promise<Schemas['WithdrawalCounts']> {
    const { id } = await api.post('/members/{investigator}/release', { investigator: investigatorId }, request);
    const { result } = await api.succeeded(id, setOperation).finally(() => setOperation(undefined));
    return result!.withdrawal!;
  }
  const preview = useLoad(() => run({ dryRun: true, keepRoles }));
  const stageName = (id: string) => `“${stages.find((stage) => stage.id === id)?.name ?? 'A new stage'}”`;
  return (
    <Dialog title={removes ? `${name} leaves the review` : `Pass on the work of ${name}`} onClose={onClose}>
      <Loaded from={preview}>
        {({ keptVotes = 0, keptForms = 0, additions = 0, forms, completedStages = [] }) => (
          <>
            <p>
              <b>Stays:</b> {count(keptVotes, 'vote')}, {count(keptForms, 'completed form')}, and the decisions and
              final answers that they recorded.
            </p>
            <p>
              <b>Goes to the other reviewers:</b> {count(forms, 'unfinished form')}, and the studies that they have
              open. Their drafts are set aside, also any changes to a completed form that they did not hand in.
            </p>
            {additions > 0 && (
              <p>
                <b>No longer asked of them:</b> what was added to {count(additions, 'completed form')}. Without a
                successor, whoever compares each study confirms the other reviewer’s answers, or enters them. The
                methods say so.
              </p>
            )}
            {completedStages.length > 0 ? (
              <Note tone="warn">
                <span class="grow">First reopen {completedStages.map(stageName).join(', ')}.</span>
                <a href={link('stages', completedStages[0]!)}>Open the stage</a>
              </Note>
            ) : (
              <Form
                submit={removes ? 'Remove and pass on the rest' : 'Pass on the forms'}
                onSubmit={(data) =>
                  run({ base: { version }, keepRoles, successorId: textOf(data, 'successor') || undefined }).then(
                    onDone,
                  )
                }
              >
                {additions > 0 && (
                  <Field
                    label="Successor"
                    hint="A successor is asked only for what was added, in each of those studies that they have not extracted. They get a notice, and find the arms filled in. The final answers stay in the results. For somebody who joins later, choose “Pass on their work” on this page then."
                  >
                    <select name="successor">
                      <option value="">Nobody</option>
                      {successors.map(({ investigatorId: id }) => (
                        <option key={id} value={id}>
                          {nameOf(id, members)}
                        </option>
                      ))}
                    </select>
                  </Field>
                )}
                {mayStay && (
                  <Choice checked={keepRoles} onChange={() => setKeepRoles(!keepRoles)}>
                    They stay in their other roles
                  </Choice>
                )}
                {removes && <p>{name} can no longer open this project. You can give them a role again later.</p>}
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
