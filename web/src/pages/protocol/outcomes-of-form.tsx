import { useEffect } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useCompletedStage, type FormOutcomes } from '../../components/outcome-list/form-outcomes';
import { isSameList } from '../../components/outcome-list/listed-outcome';
import { OutcomeTable } from '../../components/outcome-list/outcome-table';
import { analysesOf, meaningOf, type Analysed, type Scope } from '../../rules/outcome-meaning';
import { Button } from '../../ui/controls';
import { useUnsent } from '../../ui/unsent';
import { OutcomesEditor, type OutcomesDraft } from './outcomes-editor';

type Props = { list: FormOutcomes; scope: Scope; analyses: Analysed[] };

export function OutcomesOfForm({ list, scope, analyses }: Props) {
  const { archived, link, hasRole } = useProject();
  const [draft, setDraft] = useUnsent<OutcomesDraft>(`outcomes ${list.form}`);
  const completed = useCompletedStage(list.form);
  const { outcomes } = list;
  const mayEdit = hasRole('admin') && !archived;
  // The page was reloaded while it saved.
  const hasArrived = draft?.sent && isSameList(draft.sent, outcomes);
  useEffect(() => {
    if (hasArrived) setDraft(undefined);
  }, [hasArrived]);
  if (mayEdit && draft && !hasArrived)
    return <OutcomesEditor list={list} scope={scope} draft={draft} onChange={setDraft} />;
  return (
    <>
      {outcomes.length > 0 ? (
        <OutcomeTable outcomes={outcomes} scope={scope} analyses={analyses} />
      ) : (
        <p class="muted">No outcomes are listed.</p>
      )}
      {outcomes.some(({ label, outcome }) => !meaningOf(outcome, scope, analysesOf(label, analyses)).isConfirmed) && (
        <p class="muted">Nobody has said yet which way an unconfirmed outcome is better. Its analyses ask for that.</p>
      )}
      {mayEdit && completed && (
        <p class="muted">
          To change the outcomes, first <a href={link('stages', completed.id)}>reopen “{completed.name}”</a>.
        </p>
      )}
      {mayEdit && !completed && (
        <div class="row">
          <Button onClick={() => setDraft({ base: outcomes, rows: outcomes })}>
            {outcomes.length > 0 ? 'Edit the outcomes' : 'List the outcomes'}
          </Button>
        </div>
      )}
    </>
  );
}
