// The lead lists the review's outcomes once. Reviewers then tick those that a paper reports.
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Format } from '../../rules/outcome-table';
import type { ListedOutcome } from './listed-outcome';
import { OutcomeFields } from './outcome-fields';
import { SubgroupsField } from './subgroups-field';

type Props = {
  outcomes: ListedOutcome[];
  newId: () => string;
  newFormat?: Format;
  /** Whether the form's tables have rows for subgroups. */
  hasSubgroups?: boolean;
  /** `step` is the same for successive edits of one field. */
  onChange: (outcomes: ListedOutcome[], step?: string) => void;
};

export function OutcomeList({ outcomes, newId, newFormat = 'events', hasSubgroups, onChange }: Props) {
  const focusNext = useRef('');
  useLayoutEffect(() => {
    if (focusNext.current) document.getElementById(`outcome/${focusNext.current}`)?.focus();
    focusNext.current = '';
  });

  function replace(index: number, count: number, added: ListedOutcome[], step?: string) {
    const changed = [...outcomes.slice(0, index), ...added, ...outcomes.slice(index + count)];
    onChange(changed, step);
  }

  function add() {
    focusNext.current = newId();
    replace(outcomes.length, 0, [{ id: focusNext.current, label: '', outcome: { type: newFormat } }]);
  }

  // Enter would submit a surrounding form after its first outcome.
  function addOnEnter(event: KeyboardEvent) {
    if (event.key !== 'Enter' || event.isComposing || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    add();
  }

  function moveUp(index: number) {
    focusNext.current = outcomes[index]!.id;
    replace(index - 1, 2, outcomes.slice(index - 1, index + 1).reverse());
  }

  function remove(index: number) {
    focusNext.current = '/add';
    replace(index, 1, []);
  }

  return (
    <>
      <div>
        <h2>The review’s outcomes</h2>
        <small>
          Reviewers tick those that a paper reports, and get a table for each. They can add other outcomes and times. An
          outcome’s unit cannot change later.
        </small>
      </div>
      {outcomes.map((listed, index) => (
        <div
          key={listed.id}
          class="listed-outcome"
          role="group"
          aria-label={`Outcome ${index + 1}`}
          onKeyDown={addOnEnter}
        >
          <OutcomeFields
            listed={listed}
            onChange={(changed, member) => replace(index, 1, [changed], `${listed.id} ${member}`)}
          />
          <div class="label-row">
            <button
              type="button"
              class="quiet"
              aria-label="Move up"
              disabled={index === 0}
              onClick={() => moveUp(index)}
            >
              ↑
            </button>
            <button type="button" class="quiet" aria-label="Remove" onClick={() => remove(index)}>
              ×
            </button>
          </div>
          {hasSubgroups && (
            <SubgroupsField
              subgroups={listed.outcome.subgroups ?? []}
              onChange={(subgroups) =>
                replace(index, 1, [{ ...listed, outcome: { ...listed.outcome, subgroups } }], `${listed.id} subgroups`)
              }
            />
          )}
        </div>
      ))}
      <div>
        <button type="button" id="outcome//add" onClick={add}>
          Add an outcome
        </button>
      </div>
    </>
  );
}
