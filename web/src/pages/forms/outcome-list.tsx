// The lead lists the review's outcomes once. Reviewers then tick those that a paper reports.
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Question } from '../../rules/tree';
import { provisionalId } from './edit';
import type { FormDraft } from './form-draft';
import { OutcomeFields } from './outcome-fields';
import { outcomesIn, withOutcomes, type ListedOutcome } from './outcomes';

export function OutcomeList({ draft, list }: { draft: FormDraft; list: Question }) {
  const outcomes = outcomesIn(list);
  const focusNext = useRef('');
  useLayoutEffect(() => {
    if (focusNext.current) document.getElementById(`outcome/${focusNext.current}`)?.focus();
    focusNext.current = '';
  });

  function replace(index: number, count: number, added: ListedOutcome[], step?: string) {
    const changed = [...outcomes.slice(0, index), ...added, ...outcomes.slice(index + count)];
    draft.edit(withOutcomes(draft.questions, list, changed), step);
  }

  function add() {
    focusNext.current = provisionalId();
    replace(outcomes.length, 0, [{ id: focusNext.current, label: '', outcome: { type: 'events' } }]);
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
          Reviewers tick those that a paper reports, and get a table for each. They can add other outcomes and times.
        </small>
      </div>
      {outcomes.map((listed, index) => (
        <div key={listed.id} class="listed-outcome" role="group" aria-label={`Outcome ${index + 1}`}>
          <OutcomeFields
            listed={listed}
            onChange={(changed, member) => replace(index, 1, [changed], `${listed.id} ${member}`)}
          />
          <div class="label-row">
            <button class="quiet" aria-label="Move up" disabled={index === 0} onClick={() => moveUp(index)}>
              ↑
            </button>
            <button class="quiet" aria-label="Remove" onClick={() => remove(index)}>
              ×
            </button>
          </div>
        </div>
      ))}
      <div>
        <button id="outcome//add" onClick={add}>
          Add an outcome
        </button>
      </div>
    </>
  );
}
