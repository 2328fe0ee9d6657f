import type { ProjectApi } from '../../api/project-api';
import { askToConfirm } from '../../ui/dialog';
import { describePlots, plotsOf } from './plots';

/** Asks before a step that takes a study out of a plot. It needs the role of an administrator or reconciler. */
export async function confirmLeaving(api: ProjectApi, study: string, question: string): Promise<boolean> {
  const plots = await plotsOf(api, { study });
  return (
    plots.length === 0 ||
    askToConfirm(question, 'Continue', [
      `${describePlots(plots, { study })} It drops out, which changes their results.`,
    ])
  );
}
