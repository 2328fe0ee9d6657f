import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { explainStale } from '../../api/failure';
import { isUpgradePending } from '../../api/upgrade';
import { comparesArms, measureOf, proposedMethods } from '../../rules/analysis';
import type { Scope } from '../../rules/outcome-meaning';
import { Field, textOf } from '../../ui/controls';
import { Select } from '../../ui/select';
import { PassageForm } from './passage-form';
import { measuresOf, plannedAnalysis, type ListedOutcome } from './planned-analysis';

type Measure = Schemas['EffectMeasure'];
type Props = {
  outcomes: ListedOutcome[];
  sorting: Schemas['ArmSorting'];
  methods?: Schemas['ReviewMethods'];
  scope: Scope;
  onClose: () => void;
};

export function PlanEditor({ outcomes, sorting, methods, scope, onClose }: Props) {
  const { api } = useProject();
  const [at, setAt] = useState(0);
  const [chosen, setChosen] = useState<Measure>();
  const [isTyped, setTyped] = useState(false);
  const outcome = outcomes[at]!;
  const measures = measuresOf(outcome);
  const measure = chosen && measures.includes(chosen) ? chosen : measures[0]!;
  const [intervention, comparator] = sorting.interventions;
  async function save(data: FormData) {
    const plan = {
      outcome,
      measure,
      time: textOf(data, 'time'),
      intervention: textOf(data, 'intervention'),
      comparator: textOf(data, 'comparator'),
    };
    // The request may reach a daemon of the last release, which lacks these defaults.
    const lacksDefaults = isUpgradePending();
    const planned = plannedAnalysis(plan, sorting, lacksDefaults);
    if (lacksDefaults) Object.assign(planned.definition, proposedMethods({ measure }, methods));
    await api.post('/analyses', {}, planned).catch(explainStale);
    onClose();
  }
  return (
    <PassageForm submit="Add the analysis" isUnsaved={isTyped} onSave={save} onCancel={onClose}>
      <div class="stack" role="group" aria-label="Plan an analysis" onInput={() => setTyped(true)}>
        <Select
          label="Outcome"
          options={outcomes.map(({ label }, index) => [String(index), label])}
          value={String(at)}
          onChange={(index) => setAt(Number(index))}
        />
        <Field label="Time point" hint="As the reviewers will enter it, such as “12 weeks”.">
          <input key={at} name="time" defaultValue={outcome.times?.[0] ?? ''} />
        </Field>
        <Select
          label="Effect measure"
          options={measures.map((each) => [each, measureOf({ measure: each }).label])}
          value={measure}
          onChange={setChosen}
        />
        {comparesArms({ measure }) && (
          <div class="columns">
            <Field label={scope.kind === 'association' ? 'Exposure' : 'Intervention'}>
              <input name="intervention" required defaultValue={intervention?.name ?? ''} />
            </Field>
            <Field label="Compared with">
              <input name="comparator" required defaultValue={comparator?.name ?? ''} />
            </Field>
          </div>
        )}
        <p class="muted">
          It uses the protocol’s statistical methods. Open the analysis afterwards to change those, or to add subgroups.
        </p>
      </div>
    </PassageForm>
  );
}
