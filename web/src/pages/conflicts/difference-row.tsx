// One difference: what it is about, each person's answer, and what else can be done with it.
import { FigureReadings } from '../../components/figures/figure-readings';
import { AnotherAnswer } from './another-answer';
import { CandidateCell } from './candidate-cell';
import { DifferenceActions } from './difference-actions';
import { firstRow, numbersDiffer, type Difference } from './difference-list';
import { headingOf } from './difference-text';
import { OutdatedChoice } from './outdated-choice';
import type { Reconciling } from './reconciling';
import type { Settling } from './use-settling';

export type DifferenceProps = { difference: Difference; view: Reconciling; settling: Settling; isCurrent: boolean };

export function DifferenceRow({ wasRefused, ...props }: DifferenceProps & { wasRefused: boolean }) {
  const { difference, view, settling, isCurrent } = props;
  const { differences, form } = view;
  const { id, kind, groups, isOpen } = difference;
  const row = firstRow(difference);
  const { label, title, detail } = headingOf(difference, view);
  const final = form.tree.answerAt(row);
  const isOwnAnswer =
    !isOpen && !differences.asked(row).some((candidate) => differences.isTaken(row, candidate, form.tree));
  const isTyping = settling.position.id === id && settling.position.isTyping;
  return (
    <div
      class={`difference ${kind} ${isOpen ? 'undecided' : 'settled'} ${isCurrent ? 'current' : ''}`}
      data-difference={id}
      role="group"
      aria-label={label}
      aria-current={isCurrent || undefined}
      tabIndex={-1}
    >
      <button type="button" class="subject" onClick={() => settling.moveTo({ id })}>
        {title} {detail && <small>{detail}</small>}
        {kind === 'wording' && isOpen && numbersDiffer(difference) && <small class="waits">The numbers differ</small>}
      </button>
      {differences.candidates.map((candidate, column) => (
        <CandidateCell key={candidate} {...props} candidate={candidate} column={column} />
      ))}
      <div class="below">
        {isOwnAnswer && !isTyping && (
          <p class="taken">Final answer: {final ? form.tree.describe(final) : 'left blank'}</p>
        )}
        {isOpen && row.changed && <OutdatedChoice rows={groups[0]!} view={view} />}
        {isOpen && wasRefused && (
          <p class="error">{row.changed ? 'Choose again.' : 'The reviewers differ. Choose the final answer.'}</p>
        )}
        <FigureReadings
          readings={row.values.map((given) => ({ ...given, author: differences.who(given.candidate) }))}
          chosen={isOpen ? undefined : final?.value}
          onChoose={(answer) => form.apply(groups[0]!.map(({ question, path }) => ({ question, path, ...answer })))}
        />
        {isTyping ? <AnotherAnswer {...props} /> : <DifferenceActions {...props} />}
      </div>
    </div>
  );
}
