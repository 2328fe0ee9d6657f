// What a publication does to the work on earlier versions.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { PlotWarning } from '../../components/plots/plot-warning';
import { RadioList } from '../../ui/controls';

type Policy = Schemas['CompletedPolicy'] | 'askAdditions';

const CHOICES: Record<Policy, string> = {
  askAdditions: 'They still count. Their reviewers are asked only for what is new.',
  keepCounted: 'They still count. Reviewers may update them if they wish.',
  needsUpdating: 'Their reviewers must update them. The final answers stay in the results.',
  notCounted:
    'They no longer count, nor do their final answers. Their reviewers keep these studies, and may update them.',
};

/** Undefined if the form had no such field. The daemon then takes its own suggestion. */
export function policyOf(data: FormData): Schemas['PublicationPolicy'] | undefined {
  const chosen = data.get('policy') as Policy | null;
  if (!chosen) return undefined;
  const askAdditions = chosen === 'askAdditions';
  return { completed: askAdditions ? 'keepCounted' : chosen, askAdditions };
}

type Props = {
  suggested?: Schemas['FormChanges']['suggestedPolicy'];
  /** The form that is published, whether it adds anything, and what else it does to plots. */
  form?: { id: string; hasAdditions: boolean; plotNote?: string };
};

export function PolicyField({ suggested, form }: Props) {
  const [chosen, setChosen] = useState<string>(
    suggested?.askAdditions ? 'askAdditions' : (suggested?.completed ?? 'keepCounted'),
  );
  const choices = Object.entries(CHOICES).filter(([policy]) => policy !== 'askAdditions' || form?.hasAdditions);
  const stopsCounting = chosen === 'notCounted';
  return (
    <RadioList
      legend="What happens to the forms that are completed?"
      name="policy"
      choices={choices}
      chosen={chosen}
      onChange={setChosen}
    >
      {form && (stopsCounting || form.plotNote) && (
        <PlotWarning of={{ form: form.id }}>
          {stopsCounting && 'Each leaves all plots and the effect table, until it is updated and finalised again. '}
          {form.plotNote}
        </PlotWarning>
      )}
    </RadioList>
  );
}
