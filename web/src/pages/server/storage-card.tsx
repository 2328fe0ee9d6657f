import type { Schemas } from '@evidenced/client';
import { sizeText } from '../../components/full-texts/transfer';
import { dateTime } from '../../rules/format';
import { Card, Note, Totals } from '../../ui/layout';

const OVERDUE_MS = 2 * 86_400_000;

export function StorageCard({ server }: { server: Schemas['ServerView'] }) {
  const { embeddedStore, diskBytes = 0, freeBytes, lastBackupAt } = server;
  if (!embeddedStore) return <Note>The data is in MongoDB. Check its disk and backups there.</Note>;
  const isOverdue = !lastBackupAt || Date.now() - Date.parse(lastBackupAt) > OVERDUE_MS;
  return (
    <Card title="Disk and backups">
      {diskBytes > 0 && <Totals values={{ Used: sizeText(diskBytes - freeBytes), Free: sizeText(freeBytes) }} />}
      {freeBytes < diskBytes / 10 && <Note tone="warn">Less than a tenth of the disk is free.</Note>}
      <Note tone={isOverdue ? 'warn' : 'good'}>
        {lastBackupAt ? `Last backup: ${dateTime(lastBackupAt)}.` : 'No backup is recorded yet.'}
      </Note>
    </Card>
  );
}
