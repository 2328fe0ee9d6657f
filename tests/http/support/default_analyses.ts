// Small reviews whose totals show whether an analysis got the right defaults.
import type { Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { counts, Meanings, type Listed, type Study } from './meaning.js';
import { choice } from './outcome-form.js';
import { importFile } from './revman.js';

export const OUTCOMES: Listed[] = [
  { id: 'death', label: 'Death', outcome: { type: 'events', event: { name: 'death', is: 'unwanted' } } },
  { id: 'pain', label: 'Pain', outcome: { type: 'meanSd', unit: 'mm', direction: 'lower' } },
];

/** Of 100 people in each arm. */
export const trial = (id: string, arm: string, ...deaths: number[]): Study => ({
  id,
  arms: [arm, 'Placebo'],
  tables: [counts({ listed: 'death' }, ...deaths)],
});

export const ASPIRIN = [trial('A', 'Aspirin', 10, 20), trial('B', 'Aspirin 100 mg', 15, 30), trial('C', 'ASA', 40, 20)];

/** "0.81 (0.32 to 2.05)" */
export function totalOf({ pooled }: Schemas['AnalysisResult']): string {
  const [estimate, lower, upper] = [pooled!.estimate, pooled!.interval.lower, pooled!.interval.upper].map((each) =>
    Number(each).toFixed(2),
  );
  return `${estimate} (${lower} to ${upper})`;
}

export const percentOf = ({ pooled }: Schemas['AnalysisResult']) => (100 * Number(pooled!.estimate)).toFixed(2);

/** 5 events in 740 people. `minimal` has only the required members of a definition. */
export async function rareEvents(daemon: Daemon) {
  const rows = ['0,100', '0,120', '3,150', '2,170', '0,200'].map((each, at) => `Lund ${2001 + at},Rupture,${each}`);
  const { review, get } = await importFile(daemon, ['Study,Outcome,Events,Total', ...rows].join('\n'));
  const { definition: proposed }: Schemas['Analysis'] = (await get('/analyses')).items[0];
  const { name, formId, outcomes, times, measure } = proposed;
  return { review, proposed, minimal: { name, formId, outcomes, times, measure } };
}

/** A tool with one overall judgement. Its options' labels say nothing. */
export const toolOf = (name: string, scale: string[], unit?: string) => [
  {
    ...choice('biasOverall', unit),
    toolId: 'tool',
    tool: { name, rates: 'bias' },
    options: scale.map((countsAs, at) => ({ id: `level${at}`, label: `Level ${at}`, rating: { countsAs } })),
  },
];

export const ROBINS_I = ['low', 'moderate', 'serious', 'critical'];

/** RR 0.59, or 0.88 without C, which has the tool's worst level. */
export const JUDGED_COHORTS: Study[] = [
  { ...trial('A', 'Aspirin', 18, 20), more: { biasOverall: 'level1' } },
  { ...trial('B', 'Aspirin', 26, 30), more: { biasOverall: 'level2' } },
  { ...trial('C', 'Aspirin', 10, 40), more: { biasOverall: 'level3' } },
];

export async function judgedCohorts(daemon: Daemon, tool = toolOf('Our tool', ROBINS_I)): Promise<Meanings> {
  const made = await Meanings.of(daemon, OUTCOMES, JUDGED_COHORTS, tool);
  await made.sortArms(['Aspirin'], ['Placebo']);
  return made;
}

/** The findings about analyses, as `cause: studies`. */
export async function analysisFindings({ get }: Pick<Meanings, 'get'>): Promise<string[]> {
  const { findings }: Schemas['ReviewChecks'] = await get('checks');
  return findings
    .filter(({ kind }) => kind === 'analysis')
    .map(({ cause, studies }) => `${cause}: ${studies.map(({ label }) => label.replace(' n.d.', '')).join(', ')}`);
}
