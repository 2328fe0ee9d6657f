// The lead lists the review's outcomes once. Reviewers then tick those that a paper reports.
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Scope } from '../../rules/outcome-meaning';
import type { Format } from '../../rules/outcome-table';
import { newOutcomeId, type ListedOutcome } from './listed-outcome';
import { MeaningFields } from './meaning-fields';
import { OutcomeFields } from './outcome-fields';
import { SubgroupsField } from './subgroups-field';

type Props = {
  outcomes: ListedOutcome[];
  newFormat?: Format;
  /** Whether the form's tables have rows for subgroups. */
  hasSubgroups?: boolean;
  /** The list that is being changed. Without it this is a new review's, which has its own heading. */
  published?: ListedOutcome[];
  scope?: Scope;
  onChange: (outcomes: ListedOutcome[]) => void;
};

export function OutcomeList(props: Props) {
  const { outcomes, newFormat = 'events', hasSubgroups, published, scope, onChange } = props;
  const focusNext = useRef('');
  useLayoutEffect(() => {
    if (focusNext.current) document.getElementById(`outcome/${focusNext.current}`)?.focus();
    focusNext.current = '';
  });

  function replace(index: number, count: number, added: ListedOutcome[]) {
    onChange([...outcomes.slice(0, index), ...added, ...outcomes.slice(index + count)]);
  }

  function add() {
    focusNext.current = newOutcomeId();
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
        {!published && <h2>The review’s outcomes</h2>}
        <small>Reviewers tick those that a paper reports, and get a table for each. They can add others.</small>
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
            published={published?.find(({ id }) => id === listed.id)}
            onChange={(changed) => replace(index, 1, [changed])}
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
          <MeaningFields
            key={listed.outcome.type}
            outcome={listed.outcome}
            scope={scope}
            onChange={(outcome) => replace(index, 1, [{ ...listed, outcome }])}
          />
          {hasSubgroups && (
            <SubgroupsField
              subgroups={listed.outcome.subgroups ?? []}
              onChange={(subgroups) => replace(index, 1, [{ ...listed, outcome: { ...listed.outcome, subgroups } }])}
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
