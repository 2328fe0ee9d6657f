// The questions that decide a review's first stages and form.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { TEAM_SIZES, type TeamSize } from '../../rules/team-size';
import { REVIEW_KINDS, type Plan, type ReviewKind } from '../../templates/review';
import { Field, Form, textOf } from '../../ui/controls';
import { firstOutcomes, type ListedOutcome } from '../outcome-list/listed-outcome';
import { OutcomeList } from '../outcome-list/outcome-list';
import { Picker } from './picker';

type Props = {
  submit: string;
  onSubmit: (plan: Plan, data: FormData) => unknown;
  /** The caller's own fields: at the top, for a team of three or more, and at the end. */
  first?: ComponentChildren;
  forLargeTeam?: ComponentChildren;
  children?: ComponentChildren;
};

export function ReviewForm({ submit, onSubmit, first, forLargeTeam, children }: Props) {
  const [kind, setKind] = useState<ReviewKind>('trials');
  const [size, setSize] = useState<TeamSize>('team');
  const [rows, setRows] = useState<ListedOutcome[]>();
  const { usualFormat } = REVIEW_KINDS[kind];
  const planOf = (data: FormData): Plan => ({
    kind,
    team: TEAM_SIZES[size],
    criteria: textOf(data, 'criteria'),
    outcomes: usualFormat && rows && firstOutcomes(rows),
  });
  return (
    <Form submit={submit} onSubmit={(data) => onSubmit(planOf(data), data)}>
      {first}
      <Field label="Eligibility criteria" hint="Shown beside every study during screening.">
        <textarea name="criteria" rows={4} />
      </Field>
      <div class="columns review-choices">
        <Picker legend="What kind of review is it?" options={REVIEW_KINDS} chosen={kind} onChange={setKind} />
        <div class="stack tight">
          <Picker legend="Who does the review?" options={TEAM_SIZES} chosen={size} onChange={setSize} />
          {size === 'team' && forLargeTeam}
        </div>
      </div>
      {usualFormat && (
        <OutcomeList
          outcomes={rows ?? [{ id: 'first', label: '', outcome: { type: usualFormat } }]}
          newId={() => crypto.randomUUID()}
          newFormat={usualFormat}
          onChange={setRows}
        />
      )}
      {children}
    </Form>
  );
}
