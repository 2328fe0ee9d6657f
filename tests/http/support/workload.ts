// Reviewers who Save and Complete with retries, and the recount that shows nothing was lost or doubled.
import assert from 'node:assert/strict';
import { newKey, type Caller, type Reply, type Schemas } from './caller.js';
import type { Review } from './review.js';

export const retries = { conflicts: 0 };

/** Send it until there is an answer that is not "again later": what every client does. Never with another key. */
export async function sendUntilAnswered(
  person: Caller,
  path: string,
  body: unknown,
  key: string,
  whenGone: () => Promise<void>,
): Promise<Reply> {
  for (;;) {
    let reply: Reply;
    try {
      reply = await person.post(path, body, key);
    } catch (error) {
      if (!(error instanceof TypeError)) throw error; // fetch's own: the connection broke
      await whenGone();
      continue;
    }
    if (reply.status < 400 || !reply.problem.retryable) return reply;
    if (reply.problem.outcome === 'RetryableConflict') retries.conflicts++;
  }
}

type Sent = { key: string; receipt: Schemas['SessionReceipt'] };

/** One reviewer's way through the studies: a Save, then a Complete. All receipts. */
export async function work(
  review: Review,
  person: Caller,
  studies: string[],
  value: number,
  whenGone: () => Promise<void>,
  onReceipt: () => void = () => {},
): Promise<Map<string, Sent[]>> {
  const done = new Map<string, Sent[]>();
  for (const study of studies) {
    const steps: [string, Schemas['SaveRequest']][] = [
      ['save', review.body({ randomised: true, participants: value })],
      ['complete', review.body({ blinding: 'double', remarks: `by ${value}` })],
    ];
    const receipts: Sent[] = [];
    for (const [verb, body] of steps) {
      const key = newKey();
      const base = receipts.at(-1)?.receipt.versionId ?? null;
      const reply = await sendUntilAnswered(
        person,
        `${review.session(study)}/${verb}`,
        { ...body, baseVersion: base },
        key,
        whenGone,
      );
      assert.equal(reply.status, 200, reply.text);
      receipts.push({ key, receipt: reply.json });
      onReceipt();
    }
    done.set(study, receipts);
  }
  return done;
}

/** Every receipt is in the history, in its order, and nothing else is; the study counts everybody once. */
export async function recount(
  review: Review,
  people: Caller[],
  all: Map<string, Sent[]>[],
  versionsBefore = new Map<string, number>(),
): Promise<void> {
  for (const [at, person] of people.entries())
    for (const [study, sent] of all[at]!) {
      const versions = (await person.get(`${review.session(study)}/versions`)).json
        .items as Schemas['SessionVersionRow'][];
      assert.deepEqual(
        versions.map((one) => [one.versionId, one.commandId, one.kind]),
        [
          [sent[0]!.receipt.versionId, sent[0]!.key, 'Save'],
          [sent[1]!.receipt.versionId, sent[1]!.key, 'Complete'],
        ],
      );
      const session = (await person.get(review.session(study))).json as Schemas['SessionView'];
      const values = Object.fromEntries(session.answers.map((answer) => [answer.question, answer.value]));
      assert.deepEqual(values, { randomised: true, participants: at + 1, blinding: 'double', remarks: `by ${at + 1}` });
    }
  for (const study of all[0]!.keys()) {
    const { forms, version } = (await review.admin.get(`${review.path}/studies/${study}`)).json as Schemas['StudyView'];
    const entry = forms[0]!;
    assert.deepEqual(
      [entry.places, entry.completed, entry.qualifying, entry.ready],
      [people.length, people.length, people.length, true],
    );
    assert.deepEqual(entry.members!.map((one) => one.reviewerId).sort(), people.map((one) => one.id).sort());
    const stamps = all.flatMap((one) => one.get(study)!.map(({ receipt }) => receipt.stamp));
    assert.equal(new Set(stamps).size, stamps.length, 'no two commands on a study have one stamp');
    // The lead's view, because a reviewer's receipt does not count her colleagues' commands.
    assert.equal(version, (versionsBefore.get(study) ?? 1) + stamps.length, 'each command moved the study by one');
  }
}
