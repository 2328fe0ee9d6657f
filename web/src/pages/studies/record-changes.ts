// A study's corrections and links. Only the audit log has them, so only administrators see them.
import type { ProjectApi } from '../../api/project-api';
import { idIn, requestOf, type AuditEntry } from '../../rules/audit-entries';
import { STUDY_FIELDS } from '../../rules/file-options';
import type { Entry } from './history';

const COMMANDS = ['CorrectStudy', 'LinkReport', 'UnlinkReport'];

/** The log only grows, so a tab reads it once and from then on only its newest entries. */
const logs = new Map<string, { newest?: string; changes: AuditEntry[] }>();

async function readChanges({ client, project }: ProjectApi): Promise<AuditEntry[]> {
  const known = logs.get(project);
  const changes: AuditEntry[] = [];
  let newest: string | undefined;
  for await (const entry of client.reads.each('/v1/projects/{project}/audit-log', { path: { project } })) {
    newest ??= entry.stamp;
    if (entry.stamp === known?.newest) break;
    if (COMMANDS.includes(entry.command)) changes.push(entry);
  }
  changes.push(...(known?.changes ?? []));
  logs.set(project, { newest, changes });
  return changes;
}

function describe(change: AuditEntry, study: string): Pick<Entry, 'text' | 'otherStudy'> | undefined {
  const { mainReportId, set = {}, clear = [] } = requestOf(change);
  const target = idIn(change, 'studies');
  const isLink = change.command === 'LinkReport';
  if (mainReportId === study)
    return { text: `A report was ${isLink ? 'linked to' : 'unlinked from'} it`, otherStudy: target };
  if (target !== study) return undefined;
  if (mainReportId)
    return { text: isLink ? 'Linked to a main report' : 'Unlinked from its main report', otherStudy: mainReportId };
  const fields = Object.entries(STUDY_FIELDS).flatMap(([field, label]) =>
    field in set || clear.includes(field) ? label : [],
  );
  return { text: fields.length > 0 ? `Corrected: ${fields.join(', ')}` : 'Corrected' };
}

export async function readRecordChanges(api: ProjectApi, study: string): Promise<Entry[]> {
  return (await readChanges(api)).flatMap((change) => {
    const described = describe(change, study);
    return described ? { ...described, at: change.at, actor: change.actorId } : [];
  });
}
