// The audit log in words. Pure.
import type { Schemas } from '@evidenced/client';
import { AUDIT_LABELS } from './audit-labels';
import { dateTime, words } from './format';

export type AuditEntry = Schemas['AuditEntry'];

/** The members of requests that are shown. */
type Request = {
  dryRun?: boolean | string;
  name?: string;
  source?: string;
  reason?: string;
  investigatorId?: string;
  memberId?: string;
  roles?: string[];
  awaitsConfirmation?: boolean;
  enrolled?: boolean;
  mainReportId?: string;
  registeredAt?: string;
  stage?: string;
  study?: string;
  wholeProject?: boolean;
  set?: object;
  clear?: string[];
};

export const requestOf = ({ request }: AuditEntry): Request => JSON.parse(request) as Request;

/** The id that follows `collection` in the entry's path. */
export const idIn = (
  { path }: AuditEntry,
  collection: 'studies' | 'stages' | 'forms' | 'profiles' | 'members',
): string | undefined => new RegExp(`/${collection}/([0-9a-f-]{36})`).exec(path)?.[1];

/** The stage and study of a request to see colleagues' work. */
export const askedFor = (entry: AuditEntry): Pick<Request, 'stage' | 'study'> =>
  entry.command === 'RequestDisclosure' ? requestOf(entry) : {};

/** Null for a check or a preview. */
export function actionOf(entry: AuditEntry): string | null {
  const { dryRun, enrolled, awaitsConfirmation, registeredAt } = requestOf(entry);
  if (String(dryRun) === 'true') return null;
  if (entry.command === 'SetEnrolment') return enrolled ? 'Unarchived the project' : 'Archived the project';
  if (awaitsConfirmation) return 'Asked to continue a member’s work';
  const action = AUDIT_LABELS[entry.command];
  if (entry.command === 'MarkProtocol' && registeredAt) return `${action} as of ${dateTime(registeredAt)}`;
  return action === undefined ? words(entry.command) : action;
}

/** The actor, unless that is a member. */
export function outsiderOf(entry: AuditEntry): string | undefined {
  if (entry.byOperator) return 'The server’s operator';
  if (['ConfirmLink', 'DeclineLink'].includes(entry.command)) return `Server administrator ${entry.actorId}`;
  return requestOf(entry).awaitsConfirmation ? `Account ${entry.actorId}` : undefined;
}
