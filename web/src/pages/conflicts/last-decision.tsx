import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { titleOf } from '../../rules/format';
import { Note } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { UndoButton } from './undo-button';

/** The conflict that the user has just settled. The URL names it, so Undo survives a reload. */
export function LastDecision() {
  const { stages } = useProject();
  const [{ stage = '', study = '', decision = '' }] = useQueryState();
  const profile = stages.find(({ id }) => id === stage)?.profileId ?? '';
  const { value } = useGet('/studies/{study}/profiles/{profile}', { study, profile }, undefined, {
    enabled: !!profile,
  });
  if (!profile || (value && value.outcome?.adjudicationId !== decision)) return null;
  // It is shown while loading too, so that the vote buttons do not move under the pointer.
  return (
    <Note tone="good">
      <span class="grow last-decision">{value ? `${value.outcome!.finalResult}: ${titleOf(value)}` : 'Saved.'}</span>
      <UndoButton stage={stage} study={study} decision={decision} />
    </Note>
  );
}
