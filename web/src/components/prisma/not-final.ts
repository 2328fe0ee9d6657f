// Why a PRISMA flow is not final. Pure.
import type { Schemas } from '@evidenced/client';
import { count } from '../../rules/format';

export function whyNotFinal({ counts, warnings }: Pick<Schemas['Flow'], 'counts' | 'warnings'>): string {
  const total = (suffix: string) => counts.reduce((sum, { key, n }) => (key.endsWith(suffix) ? sum + n : sum), 0);
  const [unscreened, unassessed] = [total('_awaiting_screening'), total('_awaiting_assessment')];
  const causes = [
    unscreened > 0 && `${count(unscreened, 'record awaits', 'records await')} a screening decision`,
    unassessed > 0 && `${count(unassessed, 'report awaits', 'reports await')} retrieval or a full-text decision`,
  ].filter(Boolean);
  if (causes.length > 0) return causes.join(', and ');
  return warnings?.length
    ? 'see the warnings below, and check that no import is running'
    : 'an import was still running when they were counted';
}
