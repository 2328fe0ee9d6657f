// A stage that screens and extracts, in which releases let Ben's vote decide whether a change to the plan is an amendment.
import type { Caller } from './caller.js';
import type { Daemon } from './daemon.js';
import { markProtocol } from './protocol.js';
import { settled } from './publishing.js';
import { Review } from './review.js';
import { body, Screening } from './screening.js';

export const AMENDMENT = /The analysis “Falls” was removed/;

/**
 * The lead sees all work, and saves a version after the vote. Ada is blinded. With `hasEarlier`, a version also
 * precedes the vote.
 */
export async function hiddenVote(daemon: Daemon, verdict: 'include' | 'exclude', { hasEarlier = false } = {}) {
  const review = await Review.create(daemon);
  const post = (path: string, request: object) => body(review.admin.post(`${review.path}/${path}`, request));
  if (daemon.released) await post('blinding', { blinding: 'strict' });
  await review.addForm({ target: 1 });
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } }, { formId: review.form });
  await settled(review);
  await review.addStudies([{ title: 'Aspirin' }]);
  const study = review.studies[0]!;
  const ada = await review.member('admin', 'reviewer');
  const ben = await review.member('reviewer');
  const definition = { name: 'Falls', formId: review.form, outcomes: ['falls'], times: [''], measure: 'rate' };
  const analysis = await post('analyses', { definition });
  if (!daemon.released) await markProtocol(review);
  const earlier: string | undefined = hasEarlier ? (await post('versions', { name: 'Earlier' })).id : undefined;

  await body(screening.decide(ben, study, verdict));
  const answers = review.body({ randomised: true }, { stage: screening.stage });
  if (verdict === 'include') await body(ben.post(`${review.session(study)}/save`, answers));
  await post(`analyses/${analysis.id}/delete`, { baseVersion: 1 });
  const version: string = (await post('versions', { name: 'Later' })).id;
  const get = (person: Caller, path: string) => person.get(`${review.path}/${path}`);
  return { review, screening, study, ada, ben, earlier, version, get, post };
}
