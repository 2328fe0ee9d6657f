import { useEffect } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useCompletedStage, type FormOutcomes } from '../../components/outcome-list/form-outcomes';
import { isSameList, newOutcomeId } from '../../components/outcome-list/listed-outcome';
import type { Analysed, Scope } from '../../rules/outcome-meaning';
import { useUnsent } from '../../ui/unsent';
import { OutcomeTable } from './outcome-table';
import { newFormatOf, OutcomesEditor, type OutcomesDraft } from './outcomes-editor';
import { Passage } from './passage';
import { useMayEdit } from './use-may-edit';

type Props = { list: FormOutcomes; scope: Scope; analyses: Analysed[] };

export function OutcomesOfForm({ list, scope, analyses }: Props) {
  const { link } = useProject();
  const [draft, setDraft] = useUnsent<OutcomesDraft>(`outcomes ${list.form}`);
  const completed = useCompletedStage(list.form);
  const { outcomes } = list;
  const mayEdit = useMayEdit();
  // The page was reloaded while it saved.
  const hasArrived = draft?.sent && isSameList(draft.sent, outcomes);
  useEffect(() => {
    if (hasArrived) setDraft(undefined);
  }, [hasArrived]);
  const editor = mayEdit && draft && !hasArrived && (
    <OutcomesEditor list={list} scope={scope} draft={draft} onChange={setDraft} />
  );
  const mayOpen = mayEdit && !completed;

  function add() {
    const id = newOutcomeId();
    setDraft({
      base: outcomes,
      rows: [...outcomes, { id, label: '', outcome: { type: newFormatOf(outcomes, scope) } }],
    });
    setTimeout(() => document.getElementById(`outcome/${id}`)?.focus());
  }

  return (
    <>
      <Passage
        action={outcomes.length > 0 ? 'Edit the outcomes' : 'List the outcomes'}
        absent={outcomes.length > 0 ? undefined : 'gap'}
        onEdit={mayOpen ? () => setDraft({ base: outcomes, rows: outcomes }) : undefined}
        editor={editor}
      >
        <OutcomeTable outcomes={outcomes} scope={scope} analyses={analyses} />
      </Passage>
      {outcomes.length === 0 && !mayOpen && <p class="muted">No outcomes are listed.</p>}
      {outcomes.length > 0 && mayOpen && !editor && <Passage action="Add an outcome" absent="optional" onEdit={add} />}
      {mayEdit && completed && (
        <p class="muted">
          To change the outcomes, first <a href={link('stages', completed.id)}>reopen “{completed.name}”</a>.
        </p>
      )}
    </>
  );
}
