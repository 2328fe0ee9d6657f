// What the overview suggests beside the to-do list. Nobody has to do these, so no badge counts them. Pure.
import type { Schemas } from '@evidenced/client';
import { count } from './format';
import type { Action } from './overview';

export type Suggestion = Action & { topic: 'protocol' | 'results' | 'certainty' | 'paper'; detail: string };

type Facts = {
  overview: Schemas['Overview'];
  mayEditProtocol: boolean;
  /** Undefined while it loads or is hidden. */
  summary?: Schemas['GradeSummary'];
};

export function suggestionsOf({ overview: { steps, review, todo }, mayEditProtocol, summary }: Facts): Suggestion[] {
  const analyses = steps.find(({ kind }) => kind === 'analyses');
  const hasFinalAnswers = steps.some(({ kind, done }) => kind === 'comparison' && done > 0);
  const isScoping = review?.kind === 'scoping';
  const unrated = summary?.unratedCount ?? 0;
  const hasNoTable = summary?.tables.length === 0 && summary.proposals.length > 0 && !isScoping;
  const all: (Suggestion | false)[] = [
    mayEditProtocol &&
      !review?.question && {
        topic: 'protocol',
        label: 'Write the protocol',
        detail: 'the question and the registration',
        path: 'protocol',
      },
    analyses?.total === 0 &&
      hasFinalAnswers && {
        topic: 'results',
        label: 'Summarise the studies',
        detail: isScoping ? 'tables, charts and an evidence map' : 'a meta-analysis, counts or themes',
        path: 'analyses',
      },
    (unrated > 0 || hasNoTable) && {
      topic: 'certainty',
      label: 'Rate the certainty',
      detail:
        unrated > 0 ? `${count(unrated, 'outcome is', 'outcomes are')} not rated` : 'the summary of findings (GRADE)',
      path: 'findings',
    },
    analyses !== undefined &&
      todo.length === 0 &&
      (hasFinalAnswers || analyses.state === 'done' || analyses.state === 'optional') && {
        topic: 'paper',
        label: 'See the manuscript',
        detail: 'the methods and results, as a Word file',
        path: 'manuscript',
      },
  ];
  return all.filter((each) => each !== false);
}
