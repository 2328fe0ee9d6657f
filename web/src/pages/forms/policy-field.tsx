// What a publication does to the work on earlier versions.
import type { Schemas } from '@evidenced/client';

type Policy = Schemas['CompletedPolicy'];

const CHOICES: Record<'forms' | 'votes', Partial<Record<Policy, string>>> = {
  forms: {
    keepCounted: 'They still count. Reviewers may update them if they wish.',
    needsUpdating: 'Their reviewers must update them. They do not count until then.',
    notCounted: 'They no longer count. Their reviewers keep these studies, and may update them.',
  },
  votes: {
    keepCounted: 'They still count.',
    needsUpdating: 'They no longer count. The studies are screened again.',
  },
};

export const policyOf = (data: FormData, name = 'policy') => ({
  completed: (data.get(name) ?? 'keepCounted') as Policy,
});

type Props = { work: keyof typeof CHOICES; suggested?: Policy; name?: string };

export function PolicyField({ work, suggested = 'keepCounted', name = 'policy' }: Props) {
  return (
    <fieldset class="stack tight">
      <legend>What happens to the {work === 'forms' ? 'forms that are completed' : 'votes that were cast'}?</legend>
      {Object.entries(CHOICES[work]).map(([policy, text]) => (
        <label class="choice">
          <input type="radio" name={name} value={policy} defaultChecked={policy === suggested} />
          <span>{text}</span>
        </label>
      ))}
      {work === 'forms' && (
        <small>If a study’s forms stop counting, it leaves the effect table until it is compared again.</small>
      )}
    </fieldset>
  );
}
