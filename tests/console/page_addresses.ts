// An address in the generated review for each route of the console. A new route needs a line here only if the usual
// stage, study and person do not suit it, or if its `:id` is of a new kind.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Schemas } from '../http/support/caller.js';
import type { Client } from '../load/reports/client.js';
import type { FullReview } from '../load/reports/full_review.js';

/** `route` names it, and `path` is below the project. */
export type Visit = { route: string; path: string; person: Client };
type Choice = { stage?: string; study?: string; id?: string; person?: Client };

/** The paths of the route table. It is read as text, because its imports need a browser. */
export const routePaths = (): string[] =>
  [...readFileSync('web/src/app/routes.tsx', 'utf8').matchAll(/\bpath: '([^']+)'/g)].map(([, path]) => path!);

/** By a route's path, or else by its first segment. */
async function choicesOf({ admin, reviewers: [person], path, form, stages, ids }: FullReview) {
  const conflicts = await admin.read<{ items: { studyId: string }[] }>(`${path}/profiles/${ids.profile}/conflicts`);
  const reading = await admin.read<Schemas['ModelRunReport']>(`${path}/model-runs/${ids.run}`);
  const stage = stages.extraction;
  const choices: Record<string, Choice> = {
    forms: { id: form },
    queries: { stage },
    changes: { stage, person },
    'screen-list': { person },
    screening: { person },
    next: { person },
    screen: { person },
    'my-votes': { person },
    votes: { person },
    adjudicate: { study: conflicts.items[0]!.studyId },
    'second-look': { id: ids.run, study: reading.differences[0]!.studyId },
    extract: { stage, person },
    additions: { stage, person },
    'my-forms': { person },
    reconcile: { stage },
    analyses: { id: ids.analysis },
    sources: { id: ids.analysis },
    'syntheses/new/:id': { id: 'counts' },
    versions: { id: ids.version },
  };
  return choices;
}

export async function visitsOf(review: FullReview): Promise<Visit[]> {
  const choices = await choicesOf(review);
  const { count, themes, script } = review.ids;
  const usual = { stage: review.stages.abstracts, study: review.ids.study, person: review.admin };

  function visit(route: string, name = route, own: Choice = {}): Visit {
    const { person, ...ids } = { ...usual, ...(choices[route] ?? choices[route.split('/')[0]!]), ...own };
    const idOf = (key: keyof typeof ids) => ids[key] ?? assert.fail(`choose the :${key} of ${route}`);
    return { route: name, path: route.replace(/:(\w+)/g, (_, key) => idOf(key)), person };
  }

  // Each kind of synthesis has its own view and editor.
  const ofKinds = (route: string) =>
    Object.entries({ count, themes, script }).map(([kind, id]) => visit(route, `${route} ${kind}`, { id }));
  return routePaths().flatMap((route) => (route.startsWith('syntheses/:id') ? ofKinds(route) : visit(route)));
}
