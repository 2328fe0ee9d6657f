// Include or exclude, by mouse or keyboard. Used for votes and adjudications.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { problemOf, type ProjectApi } from '../api';
import { Checkboxes } from '../form/inputs';
import { Button, Choice, Field } from '../ui/controls';
import { toggled } from '../ui/format';
import { useAction, useWindowEvent } from '../ui/hooks';
import { Card, ErrorNote } from '../ui/layout';

export type Screening = {
  record: Schemas['StudyView'];
  profile: Schemas['ProfileView'];
  state: Schemas['ScreeningView'];
};
export type Decision = Omit<Schemas['DecideRequest'], 'dependentStage'>;

export async function loadScreening(api: ProjectApi, stage: Schemas['StageView'], study: string): Promise<Screening> {
  const ids = { study, profile: stage.profileId! };
  const [record, profile, state] = await Promise.all([
    api.get('/studies/{study}', ids),
    api.get('/profiles/{profile}', ids),
    api.get('/studies/{study}/profiles/{profile}', ids),
  ]);
  return { record, profile, state };
}

type Props = {
  profile: Schemas['ProfileView'];
  /** The decision that this one replaces. */
  earlier?: Schemas['DecisionView'] | null;
  onDecide: (decision: Decision) => Promise<void>;
  onSkip?: () => Promise<void>;
};

export function DecisionPanel({ profile, earlier, onDecide, onSkip }: Props) {
  const { criteria, exclusionReasons = [], reasonRequired } = profile.definition ?? {};
  const [why, setWhy] = useState({ reason: earlier?.reason, subReasons: earlier?.subReasons ?? [] });
  const [notes, setNotes] = useState(earlier?.notes ?? '');
  const action = useAction(),
    chosen = exclusionReasons.find(({ id }) => id === why.reason);
  const choose = (reason?: string) => setWhy({ reason, subReasons: [] });

  async function decide(decision: Schemas['Verdict']) {
    if (decision === 'exclude' && reasonRequired && !chosen)
      throw new Error('Choose a reason for the exclusion first.');
    await onDecide({
      decision,
      profileVersion: profile.publishedVersion!,
      baseDecision: earlier?.id,
      notes: notes || undefined,
      ...(decision === 'exclude' && chosen && why),
    });
  }

  useWindowEvent('keydown', (event) => {
    if (event.repeat || event.ctrlKey || event.metaKey || event.altKey || event.target instanceof HTMLTextAreaElement)
      return;
    const command = { i: () => decide('include'), e: () => decide('exclude'), s: onSkip }[event.key.toLowerCase()];
    const reason = exclusionReasons[Number(event.key) - 1];
    if (command) void action.run(command);
    else if (reason) choose(reason === chosen ? undefined : reason.id);
  });

  return (
    <>
      <Card title="Your decision">
        {earlier && (
          <p>
            The earlier decision was to <b>{earlier.decision}</b>. A new one replaces it.
          </p>
        )}
        <div class="row tight verdicts">
          <Button action={action} kind="primary" onClick={() => decide('include')}>
            Include <kbd>I</kbd>
          </Button>
          <Button action={action} kind="danger" onClick={() => decide('exclude')}>
            Exclude <kbd>E</kbd>
          </Button>
          {onSkip && (
            <Button action={action} onClick={onSkip}>
              Skip <kbd>S</kbd>
            </Button>
          )}
        </div>
        <ErrorNote error={action.error}>
          {problemOf(action.error, 'StaleBase') && <button onClick={() => location.reload()}>Reload</button>}
        </ErrorNote>
        {exclusionReasons.length > 0 && (
          <fieldset class="stack tight">
            <legend>
              Reason for exclusion <small>{reasonRequired ? 'required' : 'optional'}</small>
            </legend>
            {exclusionReasons.map(({ id, label }, index) => (
              <Choice type="radio" name="reason" checked={id === why.reason} onChange={() => choose(id)}>
                {label} {index < 9 && <kbd>{index + 1}</kbd>}
              </Choice>
            ))}
          </fieldset>
        )}
        {chosen?.subReasons?.[0] && (
          <Checkboxes
            options={chosen.subReasons}
            chosen={why.subReasons}
            onToggle={(id) => setWhy({ ...why, subReasons: toggled(why.subReasons, id) })}
          />
        )}
        <Field label="Note">
          <textarea rows={1} value={notes} onInput={(event) => setNotes(event.currentTarget.value)} />
        </Field>
      </Card>
      {criteria && (
        <Card title="Eligibility criteria">
          <p class="lines">{criteria}</p>
        </Card>
      )}
    </>
  );
}
