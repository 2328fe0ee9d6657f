import type { Schemas } from '@evidenced/client';
import { sizeText } from '../../components/full-texts/transfer';
import { count, dateTime } from '../../rules/format';
import { Card, Note, Totals } from '../../ui/layout';

const OVERDUE_MS = 2 * 86_400_000;

export function StorageCard({ server }: { server: Schemas['ServerView'] }) {
  const {
    embeddedStore,
    diskBytes = 0,
    freeBytes,
    lastBackupAt,
    backupFailedAt,
    backupFailure,
    damagedFiles = 0,
    damage,
  } = server;
  if (!embeddedStore) return <Note>The data is in MongoDB. Check its disk and backups there.</Note>;
  const isOverdue = !lastBackupAt || Date.now() - Date.parse(lastBackupAt) > OVERDUE_MS;
  return (
    <Card title="Disk and backups">
      {diskBytes > 0 && <Totals values={{ Used: sizeText(diskBytes - freeBytes), Free: sizeText(freeBytes) }} />}
      {freeBytes < diskBytes / 10 && <Note tone="warn">Less than a tenth of the disk is free.</Note>}
      {damagedFiles > 0 && (
        <Note tone="bad">
          <div class="grow">
            <p>
              <b>{count(damagedFiles, 'stored file is', 'stored files are')} damaged or missing.</b>
            </p>
            <p>{damage}</p>
            <p>
              The operator can run <code>evidencectl verify</code>. To repair a full text, attach it again. For any
              other file, restore a backup that passes <code>evidencectl store check</code>.
            </p>
          </div>
        </Note>
      )}
      {backupFailedAt && (
        <Note tone="bad">
          <div class="grow">
            <p>
              <b>The backup of {dateTime(backupFailedAt)} failed.</b>
            </p>
            <p>{backupFailure}</p>
          </div>
        </Note>
      )}
      <Note tone={isOverdue || backupFailedAt || damagedFiles > 0 ? 'warn' : 'good'}>
        {lastBackupAt ? `Last good backup: ${dateTime(lastBackupAt)}.` : 'No good backup is recorded yet.'}
        {lastBackupAt &&
          damagedFiles > 0 &&
          ' A backup on this disk may share the damage: check it, and keep your copies elsewhere.'}
      </Note>
      <small>This page does not know whether backups are copied to another machine.</small>
    </Card>
  );
}
