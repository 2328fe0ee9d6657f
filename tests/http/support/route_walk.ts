// Reads every GET route of a project, from the API description, in a form that can be compared between projects.
import { strFromU8, unzipSync } from 'fflate';
import { until } from '../locks/cluster.js';
import { newKey, type Caller } from './caller.js';
import { operations } from './contract.js';
import type { Daemon } from './daemon.js';

export type Walk = Map<string, string[]>;

/** Each GET route of a project, plain and with the parameters that select other content. */
function* urls(ids: Record<string, string>): Generator<[name: string, url: string]> {
  const states = ['untouched', 'inProgress', 'ready'].map((state) => `stage=${ids['stage']}&state=${state}`);
  const selections = ['vote=none', 'outcome=Pending', 'outcome=Excluded', 'gold=none', 'tag=Remark'].map(
    (filter) => `stage=${ids['stage']}&${filter}&details=true`,
  );
  const queries: Record<string, string[]> = {
    listStudies: [...states, ...selections],
    getStudy: ['details=true'],
    searchStudies: ['q=aspirin'],
    streamEvents: [`study=${ids['study']}`],
  };
  for (const { path, method, operation } of operations) {
    if (method !== 'get' || !path.startsWith('/v1/projects/{project}')) continue;
    const url = path.replace(
      /\{(\w+)\}/g,
      (_, name: string) => ids[`${path.split('/')[4]}/${name}`] ?? ids[name] ?? newKey(),
    );
    const flags = ['gold', 'omitHidden'].filter((flag) => operation.parameters?.some(({ name }) => name === flag));
    for (const [at, query] of [
      '',
      ...(queries[operation.operationId] ?? []),
      ...flags.map((flag) => `${flag}=true`),
    ].entries())
      yield [`${operation.operationId} ${at}`, `${url}?${query}`];
  }
}

/** Ids, aliases, times, stamps, digests and the order of candidates differ between any two projects. */
const varying =
  /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|R-[0-9a-f]{8}|[0-9a-f]{32,}|\d{17,}|\d{4}-\d\d-\d\dT[\d:.]+Z|"ownCandidate":"\w"|"stableOrder":\[.*?\]/g;

/** Values are sorted, because ids order some lists. */
export const comparable = (text: string) =>
  text
    .replace(varying, '*')
    .split(/[\n{}[\]]/)
    .sort();

/** Ids order the rows of a sheet, and the columns of screening.csv. */
function unordered(name: string, text: string): string {
  if (name.endsWith('.xml')) return text.replace(/ r="[A-Z]*\d+"/g, '').replace(/<\/row>/g, '\n');
  if (!name.endsWith('screening.csv')) return text;
  return text.replace(/[^\r\n]+/g, (line) => line.replace(varying, '*').split(',').sort().join());
}

const unpacked = (archive: Uint8Array): string[] =>
  Object.entries(unzipSync(archive)).flatMap(([name, file]) =>
    name.endsWith('.xlsx') ? unpacked(file) : unordered(name, strFromU8(file)),
  );

async function read(daemon: Daemon, viewer: Caller, url: string): Promise<string> {
  const path = url.slice(0, url.indexOf('?'));
  if (!/\.(zip|xlsx)$/.test(path)) {
    let reply = await viewer.get(url);
    // The streams of earlier walks count against the viewer's limit until the daemon notices that they are closed.
    if (path.endsWith('/events') && reply.status === 429)
      await until('a free event stream', async () => (reply = await viewer.get(url)).status !== 429);
    const { status, text, headers } = reply;
    return `${status} ${headers.get('withheld')}\n${status === 200 ? unordered(path, text) : text}`;
  }
  const response = await fetch(daemon.api + url, { headers: { Authorization: `Bearer ${viewer.token}` } });
  const bytes = new Uint8Array(await response.arrayBuffer());
  const texts = response.ok ? unpacked(bytes) : [strFromU8(bytes)];
  return `${response.status} ${response.headers.get('withheld')}\n${texts.join('\n')}`;
}

/** Fills the routes with each set of ids in turn, and reads each resulting URL once. */
export async function walk(daemon: Daemon, viewer: Caller, idSets: Record<string, string>[]): Promise<Walk> {
  const names = new Map<string, string>();
  for (const [at, ids] of idSets.entries())
    for (const [name, url] of urls(ids)) if (!names.has(url)) names.set(url, `${name} (ids ${at})`);
  const seen: Walk = new Map();
  const queue = names.entries();
  const work = async () => {
    for (const [url, name] of queue) seen.set(name, comparable(await read(daemon, viewer, url)));
  };
  await Promise.all([work(), work()]);
  return seen;
}

/** One line for each response that differs. */
export const differences = (expected: Walk, seen: Walk): string[] =>
  [...seen].flatMap(([name, lines]) => {
    const other = expected.get(name) ?? [];
    if (lines.join() === other.join()) return [];
    const only = (these: string[], those: string[]) => these.filter((line) => !those.includes(line)).join();
    return [`${name}: ${only(lines, other)} instead of ${only(other, lines)}`];
  });
