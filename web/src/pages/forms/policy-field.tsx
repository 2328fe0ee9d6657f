// What a publication does to the work on earlier versions.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { PlotWarning } from '../../components/plots/plot-warning';

export type Policy = Schemas['CompletedPolicy'] | 'askAdditions';

const CHOICES: Record<'forms' | 'votes', Partial<Record<Policy, string>>> = {
  forms: {
    askAdditions: 'They still count. Their reviewers are asked only for what is new.',
    keepCounted: 'They still count. Reviewers may update them if they wish.',
    needsUpdating: 'Their reviewers must update them. They do not count until then.',
    notCounted: 'They no longer count. Their reviewers keep these studies, and may update them.',
  },
  votes: {
    keepCounted: 'They still count.',
    needsUpdating: 'They no longer count. The studies are screened again.',
  },
};

export function policyOf(data: FormData, name = 'policy'): Schemas['PublicationPolicy'] {
  const chosen = (data.get(name) ?? 'keepCounted') as Policy;
  return chosen === 'askAdditions' ? { completed: 'keepCounted', askAdditions: true } : { completed: chosen };
}

type Props = {
  work: keyof typeof CHOICES;
  suggested?: Policy;
  name?: string;
  /** The form that is published, and whether it adds anything. */
  form?: { id: string; hasAdditions: boolean };
};

export function PolicyField({ work, suggested = 'keepCounted', name = 'policy', form }: Props) {
  const [chosen, setChosen] = useState<string>(suggested);
  const choices = Object.entries(CHOICES[work]).filter(([policy]) => policy !== 'askAdditions' || form?.hasAdditions);
  const stopsCounting = chosen === 'needsUpdating' || chosen === 'notCounted';
  return (
    <fieldset class="stack tight">
      <legend>What happens to the {work === 'forms' ? 'forms that are completed' : 'votes that were cast'}?</legend>
      {choices.map(([policy, text]) => (
        <label key={policy} class="choice">
          <input
            type="radio"
            name={name}
            value={policy}
            checked={policy === chosen}
            onChange={() => setChosen(policy)}
          />
          <span>{text}</span>
        </label>
      ))}
      {stopsCounting && form && (
        <PlotWarning of={{ form: form.id }}>
          Each leaves all plots and the effect table, until it is updated and compared again.
        </PlotWarning>
      )}
      {stopsCounting && work === 'votes' && (
        <small>Included studies leave the plots and the results, until they are included again.</small>
      )}
    </fieldset>
  );
}
