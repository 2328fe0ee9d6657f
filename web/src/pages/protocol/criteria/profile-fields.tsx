// The fields of profiles that have the same criteria. What they share is asked once.
import { Choice, Field } from '../../../ui/controls';
import { confirmsMaybes, namesOf, runsOf, shares } from './criteria';
import type { CriteriaEdit } from './criteria-edit';
import { LabelList } from '../../../components/definitions/label-list';
import { VersionBadge } from '../../../components/definitions/version-badge';

const AGREEMENT_RULES = [
  ['reasonsMustMatch', 'Different exclusion reasons are a conflict'],
  ['consensus', 'By consensus: people may resolve conflicts that they voted on'],
  ['unsureIsConflict', 'Maybes alone are a conflict, not an inclusion'],
] as const;

/** Random, because a reason with the id of a removed one, in any of the stages, would take over its votes. */
const newReasonId = () => `reason-${crypto.randomUUID().slice(0, 8)}`;

export function ProfileFields({ edits }: { edits: CriteriaEdit[] }) {
  const lists = runsOf(edits, (a, b) => shares('exclusionReasons', a, b));
  return (
    <>
      <div class="columns">
        <Field label="Eligibility criteria" hint="Shown beside every study.">
          <textarea
            rows={4}
            value={edits[0]!.definition.criteria ?? ''}
            onInput={({ currentTarget: { value: criteria } }) => edits.forEach(({ change }) => change({ criteria }))}
          />
        </Field>
        <div class="stack">
          {lists.map((sharing) => (
            <LabelList
              key={sharing[0]!.view.id}
              title={lists.length > 1 ? `Exclusion reasons of ${namesOf(sharing)}` : 'Exclusion reasons'}
              hint="A reworded reason keeps its studies."
              noun="Exclusion reason"
              items={sharing[0]!.definition.exclusionReasons ?? []}
              newId={newReasonId}
              onChange={(exclusionReasons) => sharing.forEach(({ change }) => change({ exclusionReasons }))}
            />
          ))}
        </div>
      </div>
      <div class="columns">
        {edits.map(({ view, definition, definition: { agreement, reasonRequired = false }, change }) => (
          <fieldset key={view.id} class="stack tight">
            <legend>
              Rules of “{view.name}” <VersionBadge version={view.publishedVersion} />
            </legend>
            <Choice checked={reasonRequired} onChange={() => change({ reasonRequired: !reasonRequired })}>
              Every exclusion needs a reason
            </Choice>
            {AGREEMENT_RULES.map(([rule, label]) => (
              <Choice
                checked={Boolean(agreement[rule])}
                onChange={() => change({ agreement: { ...agreement, [rule]: !agreement[rule] } })}
              >
                {label}
              </Choice>
            ))}
            {!agreement.unsureIsConflict && (
              <Choice
                checked={view.acceptsMaybes || confirmsMaybes(definition)}
                disabled={view.acceptsMaybes}
                onChange={() =>
                  change({
                    agreement: { ...agreement, unsureIsConflict: confirmsMaybes(definition) ? undefined : false },
                  })
                }
              >
                Confirm that Maybes alone include, even after another screening
              </Choice>
            )}
          </fieldset>
        ))}
      </div>
    </>
  );
}
