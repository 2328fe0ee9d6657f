// Whether an analysis's windows can place a time. The daemon's place_in_window decides where. Pure.
import { followUpOf } from './follow-up';

type Window = { from?: string; to?: string; preferred?: string };
type Definition = { times: string[]; window?: Window; subgroups?: { window?: Window; includes?: string[] }[] };

/** Why a study with this time would stay out of the analysis, wherever the windows lie. Undefined if it would not. */
export function timeProblem(time: string, { times, window, subgroups = [] }: Definition): string | undefined {
  const { kind } = followUpOf(time);
  const listed = [...times, ...subgroups.flatMap(({ includes = [] }) => includes)];
  if (kind === 'baseline' || listed.some((name) => name.toLowerCase() === time.toLowerCase())) return undefined;
  const kinds = [window, ...subgroups.map((subgroup) => subgroup.window)]
    .flatMap((each) => [each?.from, each?.to, each?.preferred])
    .map((limit) => followUpOf(limit ?? ''))
    .flatMap((limit) => (limit.length > 0 ? limit.kind : []));
  if (kind !== 'unknown' && (kinds.length === 0 || kinds.includes(kind))) return undefined;
  return kinds.includes('number') && !kinds.includes('days')
    ? `“${time}” cannot be compared with this analysis’s times, which have no unit. Enter just a number, such as 8.`
    : `“${time}” is not a length of time. Enter one number and its unit, such as 8 weeks.`;
}
