import type { Schemas } from '@evidenced/client';
import { useGet } from '../../api/query';
import { dateTime } from '../../rules/format';
import { Button } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { Loaded } from '../../ui/layout';

type Props = { change: Schemas['Amendment']; onClose: () => void };

/** The whole criteria as a change left them. */
export function EarlierCriteria({ change: { id, subjectId, at }, onClose }: Props) {
  const version = useGet('/profiles/{profile}/versions/{version}', { profile: subjectId, version: id });
  return (
    <Dialog title={`The criteria of ${dateTime(at)}`} onClose={onClose}>
      <Loaded from={version}>
        {({ definition: { criteria, exclusionReasons = [] } }) => (
          <>
            <p class="lines">{criteria?.trim() || 'No criteria were stated.'}</p>
            {exclusionReasons.length > 0 && (
              <p class="muted">Reasons for exclusion: {exclusionReasons.map(({ label }) => label).join('; ')}.</p>
            )}
          </>
        )}
      </Loaded>
      <Button onClick={onClose}>Close</Button>
    </Dialog>
  );
}
