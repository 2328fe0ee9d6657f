// Votes and skips: outbox entries that no page has to wait for.
import type { QueuedVote, Schemas, VoteInput } from '@evidenced/client';
import { titleOf, words } from '../rules/format';
import { choiceOf } from '../rules/vote';
import { BrowserCopy } from './browser-copy';
import { outbox } from './commands';
import { projectLink } from './context';
import type { Command, Entry } from './outbox';
import { refreshAfterVote } from './query';
import { workStore } from './storage';

function commandOf(input: VoteInput): Command {
  const { project, stage, study, kind, body } = input;
  return {
    label: `${input.kind === 'skip' ? 'Skip' : `Vote ${words(choiceOf(input.body))} on`} “${titleOf(input)}”`,
    path: `/v1/projects/${project}/stages/${stage}/studies/${study}/${kind}`,
    body,
    project,
    page: projectLink(project, 'screen', stage, study),
    resumes: true,
    vote: { stage, study },
  };
}

export function castVote(input: VoteInput, after?: Promise<unknown>) {
  const added = outbox.add<Partial<Schemas['DecisionReceipt']>>(commandOf(input), after);
  void added.sent.then(({ outcome }) => refreshAfterVote(outcome === 'StaleBase'));
  return added;
}

export const unsentVotes = (stage: string): Entry[] =>
  outbox.list().filter(({ vote, state }) => vote?.stage === stage && state !== 'done');

/** Takes over the votes that the console of 0.4.0 or earlier left in this browser. */
export function migrateVotes(person: string): void {
  for (const name of workStore.names().filter((name) => name.startsWith(`${person} vote:`))) {
    const vote = new BrowserCopy<QueuedVote>(workStore, name).read();
    if (vote)
      outbox.keep(vote.id, commandOf(vote), vote.refusal?.outcome === 'Unauthenticated' ? undefined : vote.refusal);
    workStore.remove(name);
  }
}
