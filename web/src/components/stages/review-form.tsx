// The questions that decide a review's first stages and form.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { QUESTION_KINDS, SUBJECTS } from '../../rules/protocol';
import { TEAM_SIZES, type TeamSize } from '../../rules/team-size';
import { reviewKindFor, type Plan, type Scope, type Templates } from '../../rules/templates';
import { Field, Form, textOf } from '../../ui/controls';
import { firstOutcomes, type ListedOutcome } from '../outcome-list/listed-outcome';
import { OutcomeList } from '../outcome-list/outcome-list';
import { Picker } from './picker';
import { ScopeSelect } from './scope-select';

type Props = {
  templates: Templates;
  stated?: Scope;
  submit: string;
  onSubmit: (plan: Plan, data: FormData) => unknown;
  /** The caller's own fields: at the top, for a team of three or more, and at the end. */
  first?: ComponentChildren;
  forLargeTeam?: ComponentChildren;
  children?: ComponentChildren;
};

const WHO: Record<TeamSize, { label: string; about: string }> = {
  solo: { label: 'I alone', about: 'You decide and extract every study.' },
  pair: {
    label: 'Two of us',
    about: 'You and a partner each review every study, then decide together where you disagree.',
  },
  team: {
    label: 'A team',
    about: 'Three or more. Two people review each study, and a third decides where they disagree.',
  },
};

export function ReviewForm({ templates, stated, submit, onSubmit, first, forLargeTeam, children }: Props) {
  const [kind, setKind] = useState(() => reviewKindFor(templates, stated));
  const [size, setSize] = useState<TeamSize>('pair');
  const [rows, setRows] = useState<ListedOutcome[]>();
  const chosen = templates.reviewKinds.find(({ id }) => id === kind)!;
  const { usualFormat } = chosen;
  const kinds = Object.fromEntries(
    templates.reviewKinds.map(({ id, name, description }) => [id, { label: name, about: description }]),
  );
  const planOf = (data: FormData): Plan => ({
    templates,
    kind,
    scope: { kind: textOf(data, 'kind') || undefined, subjects: textOf(data, 'subjects') || undefined } as Scope,
    stated,
    team: TEAM_SIZES[size],
    criteria: textOf(data, 'criteria'),
    outcomes: usualFormat && rows && firstOutcomes(rows),
  });
  return (
    <Form submit={submit} onSubmit={(data) => onSubmit(planOf(data), data)}>
      {first}
      <div class="columns review-choices">
        <div class="stack tight">
          <Picker legend="Who will do the review?" options={WHO} chosen={size} onChange={setSize} />
          {size === 'team' && forLargeTeam}
        </div>
        <div class="stack tight">
          <Picker legend="What kind of review is it?" options={kinds} chosen={kind} onChange={setKind} />
          {!chosen.kind && (
            <ScopeSelect name="kind" label="What does it ask about?" options={QUESTION_KINDS} stated={stated?.kind} />
          )}
          {!chosen.subjects && (
            <ScopeSelect name="subjects" label="Who was studied?" options={SUBJECTS} stated={stated?.subjects} />
          )}
        </div>
      </div>
      <Field label="Eligibility criteria" hint="Shown beside every study during screening.">
        <textarea name="criteria" rows={4} />
      </Field>
      {usualFormat && (
        <OutcomeList
          outcomes={rows ?? [{ id: 'first', label: '', outcome: { type: usualFormat } }]}
          scope={{ kind: chosen.kind }}
          newFormat={usualFormat}
          onChange={setRows}
        />
      )}
      {children}
    </Form>
  );
}
