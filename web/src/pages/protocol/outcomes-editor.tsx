import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { publishOutcomes, storedOutcomes, type FormOutcomes } from '../../components/outcome-list/form-outcomes';
import {
  checkedOutcomes,
  combinedOutcomes,
  isSameList,
  type ListedOutcome,
} from '../../components/outcome-list/listed-outcome';
import { OutcomeList } from '../../components/outcome-list/outcome-list';
import { confirmSubgroups } from '../../components/outcome-list/subgroup-replacements';
import { confirmUnits, unitCorrections } from '../../components/outcome-list/unit-corrections';
import { PlotWarning } from '../../components/plots/plot-warning';
import { addedOutcomes } from '../../rules/additions';
import { haveSameMeaning, type Scope } from '../../rules/outcome-meaning';
import type { Format } from '../../rules/outcome-table';
import { Button, Choice } from '../../ui/controls';
import { Note } from '../../ui/layout';
import { OutcomeTable } from './outcome-table';
import { PassageForm } from './passage-form';

/** `base` is the list that the edits started from, and `sent` what the last Save sent. */
export type OutcomesDraft = { base: ListedOutcome[]; rows: ListedOutcome[]; sent?: ListedOutcome[] };
type Props = { list: FormOutcomes; scope: Scope; draft: OutcomesDraft; onChange: (draft?: OutcomesDraft) => void };

export const newFormatOf = (rows: ListedOutcome[], { kind }: Scope): Format =>
  rows.at(-1)?.outcome.type ?? (kind === 'singleGroup' ? 'proportion' : 'events');

export function OutcomesEditor({ list, scope, draft: { base, rows }, onChange }: Props) {
  const { api } = useProject();
  const isOvertaken = !isSameList(base, list.outcomes);
  const isEdited = !isSameList(base, rows);
  const removed = base.filter(({ id }) => !rows.some((row) => row.id === id)).map(({ label }) => `“${label}”`);
  const hasAdded = addedOutcomes(base, rows).length > 0;
  const [asks, setAsks] = useState(true);
  const isRestated = base.some((old) =>
    rows.some((row) => row.id === old.id && !haveSameMeaning(row.outcome, old.outcome)),
  );
  const combine = () => onChange({ base: list.outcomes, rows: combinedOutcomes(base, rows, list.outcomes) });

  async function save() {
    const seen = { ...list, outcomes: base };
    const sent = await storedOutcomes(api, seen, checkedOutcomes(rows, base));
    const corrections = unitCorrections(base, sent);
    if (!(await confirmUnits(api, list.form, corrections))) return;
    if (!(await confirmSubgroups(base, sent, asks))) return;
    onChange({ base, rows, sent });
    await publishOutcomes(api, seen, sent, {
      askAdditions: asks && addedOutcomes(base, sent).length > 0,
      correctedUnits: corrections.map(({ id }) => id),
    });
    onChange(undefined);
  }

  return (
    <PassageForm
      isUnsaved={isEdited}
      isBlocked={isOvertaken}
      onSave={save}
      onCancel={() => onChange(undefined)}
      footer={
        <small class="grow">Saving publishes the list in “{list.name}”. Finished extractions keep counting.</small>
      }
    >
      <OutcomeList
        outcomes={rows}
        published={base}
        scope={scope}
        newFormat={newFormatOf(rows, scope)}
        hasSubgroups={list.hasSubgroups}
        onChange={(changed) => onChange({ base, rows: changed })}
      />
      {removed.length > 0 && (
        <Note tone="warn">
          Saving removes {removed.join(', ')} from the list. The results that were extracted stay in the exports.
        </Note>
      )}
      {isRestated && (
        <PlotWarning of={{ form: list.form }}>
          A new meaning applies to earlier results too, so the outcome’s plots may favour the other side.
        </PlotWarning>
      )}
      {hasAdded && (
        <Choice checked={asks} onChange={() => setAsks(!asks)}>
          Ask the reviewers of studies that are already extracted for what is new
        </Choice>
      )}
      {isOvertaken && (
        <>
          <Note tone="warn">
            <span class="grow">Somebody has changed the outcomes since you began. Their list is below.</span>
            <Button onClick={combine}>Add my changes to theirs</Button>
          </Note>
          <OutcomeTable outcomes={list.outcomes} scope={scope} />
        </>
      )}
    </PassageForm>
  );
}
