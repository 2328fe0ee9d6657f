import { useProject } from '../../../api/context';
import { Button } from '../../../ui/controls';
import { Note } from '../../../ui/layout';
import type { Definition } from '../definition';
import { useUpdate, type Result } from './use-result';

const OVERLAPS: Record<string, { text: string; remedies: Record<string, Partial<Definition>> }> = {
  control: {
    text: 'There is no total, because it would count a control group twice.',
    remedies: {
      'Divide the control': { sharedControl: 'divided' },
      'Combine the arms for the total': { sharedControl: 'combined' },
    },
  },
  undeclared: {
    text: 'There is no total, because a study’s subgroups may overlap. Smokers and non-smokers do not; women and smokers do.',
    remedies: { 'They share nobody': { totals: 'all' } },
  },
  participants: { text: 'There is no total, because some subgroups overlap.', remedies: {} },
};

/** Why subgroups have no total, and how to get one. */
export function OverlapNote({ result }: { result: Result }) {
  const { archived } = useProject();
  const update = useUpdate(result);
  const overlap = OVERLAPS[result.overlap ?? ''];
  if (!overlap || (result.analysis.definition.totals ?? 'all') !== 'all') return null;
  return (
    <Note>
      <span class="grow">{overlap.text}</span>
      {Object.entries(overlap.remedies).map(([label, change]) => (
        <Button disabled={archived} onClick={() => update(change)}>
          {label}
        </Button>
      ))}
    </Note>
  );
}
