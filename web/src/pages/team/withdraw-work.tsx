// Removes a member and withdraws their work, after a preview.
import type { OperationView, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button, Field, Form, textOf } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { NEWCOMER_ADVICE } from '../../rules/blinding';
import { count } from '../../rules/format';
import { Loaded, Note } from '../../ui/layout';
import { OperationProgress } from '../../ui/operation';
import { useLoad } from '../../ui/hooks';

type Counts = Schemas['WithdrawalCounts'];
type Props = { member: Schemas['MemberView']; name: string; onClose: () => void; onDone: (counts: Counts) => void };

function consequences({ votes, adjudications, forms, outcomes, gold }: Counts): string[] {
  return [
    votes > 0 && `${count(votes, 'vote')} will be withdrawn.`,
    adjudications > 0 && `${count(adjudications, 'final decision')} that they made will be withdrawn.`,
    outcomes > 0 && `${count(outcomes, 'inclusion or exclusion', 'inclusions or exclusions')} will no longer hold.`,
    forms > 0 && `${count(forms, 'form')} will be withdrawn.`,
    gold > 0 &&
      `The final answers of ${count(gold, 'form')} must be agreed again. Those from a comparison that this account finalised are retracted. The others stay in the results while another extraction behind them is left.`,
  ].filter((line) => line !== false);
}

export function WithdrawWork({ member, name, onClose, onDone }: Props) {
  const { api, stages, link } = useProject();
  const [operation, setOperation] = useState<OperationView>();
  const investigator = member.investigatorId;
  async function run(request: Schemas['WithdrawWorkRequest']): Promise<Counts> {
    const { id } = await api.post('/members/{investigator}/withdraw-work', { investigator }, request);
    const { result } = await api.succeeded(id, setOperation).finally(() => setOperation(undefined));
    return result!.withdrawal!;
  }
  const preview = useLoad(() => run({ dryRun: true }));
  const withdraw = (data: FormData) =>
    run({ reason: textOf(data, 'reason'), base: { version: member.version } }).then(onDone);
  const stageName = (id: string) => `“${stages.find((stage) => stage.id === id)?.name ?? 'A new stage'}”`;
  return (
    <Dialog title={`Withdraw the work of ${name}?`} onClose={onClose}>
      <Loaded from={preview}>
        {(counts) => (
          <>
            <p>This account has worked on {count(counts.studies, 'study', 'studies')}.</p>
            {counts.studies > 0 && (
              <ul>
                {consequences(counts).map((line) => (
                  <li key={line}>{line}</li>
                ))}
              </ul>
            )}
            {counts.completedStages?.length ? (
              <Note tone="warn">
                <span class="grow">
                  This would change completed work. First reopen {counts.completedStages.map(stageName).join(', ')}.
                </span>
                <a href={link('stages', counts.completedStages[0]!)}>Open the stage</a>
              </Note>
            ) : counts.external ? (
              <Note tone="warn">
                <span class="grow">
                  Their work on {count(counts.external, 'study', 'studies')} is still being moved in. First finish
                  moving in, or undo those loads.
                </span>
                <a href={link('import')}>Open Import</a>
              </Note>
            ) : (
              <Form danger submit={member.roles.length > 0 ? 'Remove and withdraw' : 'Withdraw'} onSubmit={withdraw}>
                <p>
                  The studies are offered to the other reviewers again. The work stays in each study’s history, but you
                  cannot make it count again.
                </p>
                {counts.studies > 0 && <p>{NEWCOMER_ADVICE}</p>}
                <Field label="Reason" hint="Kept in the audit log.">
                  <input name="reason" required maxLength={500} />
                </Field>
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
