// The plots that a step would move, so that it can say so first.
import type { ProjectApi } from '../../api/project-api';
import { numberedName } from '../../rules/analysis-number';
import { count } from '../../rules/format';

/** One study, or all that were extracted with a form. */
export type Subject = { study: string } | { form: string };
export type Plot = { name: string; studies: string[] };

const MOST_NAMED = 5;

export async function hasFinalAnswers(api: ProjectApi, study: string): Promise<boolean> {
  const { stages = [] } = await api.get('/studies/{study}', { study }, { details: true });
  return stages.some(({ hasGold }) => hasGold);
}

/** The analyses that have a row of the subject. It needs the role of an administrator or reconciler. */
export async function plotsOf(api: ProjectApi, subject: Subject): Promise<Plot[]> {
  if ('study' in subject && !(await hasFinalAnswers(api, subject.study))) return [];
  const plots: Plot[] = [];
  for (const analysis of (await api.get('/analyses', {})).items) {
    if ('form' in subject && analysis.definition.formId !== subject.form) continue;
    const { rows } = await api.get('/analyses/{analysis}/result', { analysis: analysis.id });
    const studies = rows.map(({ studyId }) => studyId).filter((each) => 'form' in subject || each === subject.study);
    if (studies.length > 0) plots.push({ name: numberedName(analysis), studies });
  }
  return plots;
}

/** "the plots “Pain” and “Death”" */
export function plotNames(plots: Pick<Plot, 'name'>[]): string {
  const names = plots.slice(0, MOST_NAMED).map(({ name }) => `“${name}”`);
  if (plots.length > MOST_NAMED) names.push(count(plots.length - MOST_NAMED, 'other'));
  return `the ${plots.length === 1 ? 'plot' : 'plots'} ${new Intl.ListFormat('en-GB').format(names)}`;
}

/** "2 studies are in the plot “Pain”." */
export function describePlots(plots: Plot[], subject: Subject): string {
  const total = new Set(plots.flatMap(({ studies }) => studies)).size;
  return `${'study' in subject ? 'This study is' : count(total, 'study is', 'studies are')} in ${plotNames(plots)}.`;
}
