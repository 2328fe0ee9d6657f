import type { Schemas } from '@evidenced/client';
import { dateTime } from '../../rules/format';
import { Card, Note } from '../../ui/layout';

export function UpgradeCard({ upgrade }: { upgrade: Schemas['UpgradeView'] }) {
  const { activated, heldAt, olderDaemons } = upgrade;
  if (activated) return null;
  return (
    <Card title="Upgrade">
      <p>This release is not activated yet, so the operator can still go back to the last one without a backup.</p>
      {olderDaemons.map(({ version, address }) => (
        <Note key={address}>
          A daemon of version {version} is still registered at {address}.
        </Note>
      ))}
      {heldAt ? (
        <Note tone="warn">
          <p>
            The activation is held since {dateTime(heldAt)}. The operator ends the hold with{' '}
            <code>evidencectl upgrade activate</code>.
          </p>
        </Note>
      ) : (
        <Note>
          <p>
            It is activated automatically, by default after an hour without an older daemon. To prevent that, the
            operator runs <code>evidencectl upgrade hold</code>.
          </p>
        </Note>
      )}
    </Card>
  );
}
