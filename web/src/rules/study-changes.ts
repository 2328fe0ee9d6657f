// How the studies of an analysis differ between two times. Pure.
import type { Schemas } from '@evidenced/client';

type Row = Pick<
  Schemas['AnalysisRow'],
  'studyId' | 'label' | 'subgroup' | 'intervention' | 'comparator' | 'estimate' | 'interval' | 'riskOfBias'
>;

function studiesOf(rows: Row[], only?: string): Map<string, { label: string; numbers: string[] }> {
  const studies = new Map<string, { label: string; numbers: string[] }>();
  for (const { studyId, label, subgroup, intervention, comparator, estimate, interval, riskOfBias } of rows) {
    if (only && subgroup !== only) continue;
    const study = studies.get(studyId) ?? { label, numbers: [] };
    study.numbers.push(JSON.stringify([intervention, comparator, estimate, interval, riskOfBias]));
    studies.set(studyId, study);
  }
  return studies;
}

/** A line for each kind of change, such as "Left the analysis: Lund 2020". `subgroup` limits it to those rows. */
export function studyChanges(before: Row[], after: Row[], subgroup?: string): string[] {
  const [was, is] = [studiesOf(before, subgroup), studiesOf(after, subgroup)];
  const differs = (id: string) => was.get(id)!.numbers.sort().join() !== is.get(id)!.numbers.sort().join();
  const kinds = {
    'Left the analysis': [...was].filter(([id]) => !is.has(id)),
    'Joined the analysis': [...is].filter(([id]) => !was.has(id)),
    'Other numbers or risk of bias': [...is].filter(([id]) => was.has(id) && differs(id)),
  };
  return Object.entries(kinds)
    .filter(([, studies]) => studies.length > 0)
    .map(([kind, studies]) => `${kind}: ${studies.map(([, { label }]) => label).join(', ')}`);
}
