// Replays the screening of a published review from the SYNERGY dataset, with its authors' inclusion labels.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { newKey, type Caller, type Schemas } from './support/caller.js';
import { parseRecords } from './support/csv.js';
import { Daemon } from './support/daemon.js';
import { testData } from './support/data.js';
import { expectFlow } from './support/flow.js';
import { Review } from './support/review.js';
import { Screening, body } from './support/screening.js';
import { verified } from './support/upgrade.js';

const expected =
  process.env['EVIDENCED_REPLAY'] === 'large'
    ? { name: 'van_de_Schoot_2018', rows: 6225, duplicates: 342, studies: 4544, included: 38 }
    : { name: 'Jeyaraman_2020', rows: 1194, duplicates: 1, studies: 1175, included: 96 };
const { path: file, skip } = testData(`synergy/${expected.name}.csv`);

type Label = { included: boolean; disputed: boolean; voters: string[] };
const verdict = (included: boolean) => (included ? 'include' : 'exclude');

/** A study is included if any of its rows is. About a tenth, chosen by a hash of the row number, get one wrong vote. */
async function addStudies(review: Review): Promise<Map<string, Label>> {
  const records = parseRecords(readFileSync(file, 'utf8')),
    labels = new Map<string, Label>();
  for (let start = 0; start < records.length; start += 1000) {
    const studies = records
      .slice(start, start + 1000)
      .map((row) => ({ doi: row['doi'], pmid: row['pmid'], openAlexId: row['openalex_id'] }));
    const { rows }: Schemas['BatchReceipt'] = await body(
      review.admin.post(`${review.path}/studies/batch`, { studies, skipRefused: true }),
    );
    for (const { index, studyId } of rows) {
      if (!studyId) continue;
      const disputed =
        createHash('sha256')
          .update(`${start + index}`)
          .digest()
          .readUInt32BE() %
          10 ===
        0;
      const label = labels.get(studyId) ?? { included: false, disputed, voters: [] };
      label.included ||= records[start + index]!['label_included'] === '1';
      labels.set(studyId, label);
    }
  }
  return labels;
}

test(`8 reviewers screen ${expected.name} through a kill -9`, { skip }, async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const review = await Review.create(daemon),
    labels = await addStudies(review);
  const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
  assert.equal(labels.size, expected.studies);

  let restart: Promise<void> | undefined,
    votes = 0;
  async function send(reviewer: Caller, path: string, request: object) {
    const key = newKey(),
      post = () => reviewer.post(screening.path + path, request, key);
    for (;;) {
      const reply = await post().catch(async (error: unknown) => {
        if (restart === undefined || !(error instanceof TypeError)) throw error;
        await restart;
        return post();
      });
      if (!reply.problem.retryable) return body(Promise.resolve(reply));
    }
  }
  async function screen(reviewer: Caller) {
    for (;;) {
      const { study, reason }: Schemas['NextReceipt'] = await send(reviewer, '/next', {});
      if (reason === 'searching') continue;
      if (study === null) return;
      const label = labels.get(study)!,
        wrong = label.voters.push(reviewer.id) === 2 && label.disputed;
      await send(reviewer, `/studies/${study}/decision`, {
        profileVersion: 1,
        decision: verdict(label.included !== wrong),
      });
      if (++votes === labels.size) restart = daemon.kill().then(() => daemon.restart());
    }
  }
  const reviewers = await Promise.all(Array.from({ length: 8 }, () => review.member('reviewer')));
  await Promise.all(reviewers.map(screen));
  assert.equal((await send(reviewers[0]!, '/next', {})).study, null);

  for (let conflicts; (conflicts = await screening.conflicts()).length > 0;)
    for (const conflict of conflicts)
      await body(screening.adjudicate(review.admin, conflict, verdict(labels.get(conflict.studyId)!.included)));

  let included = 0;
  for (let cursor: string | null = ''; cursor !== null;) {
    const page: Schemas['StudyPage'] = await body(
      review.admin.get(`${review.path}/studies?limit=500${cursor && `&cursor=${cursor}`}`),
    );
    for (const study of page.items) {
      const label = labels.get(study.id)!,
        outcome = study.screening![0]!.outcome!;
      assert.deepEqual(
        [label.voters.length, new Set(label.voters).size, outcome.inputs.length, study.presence],
        [2, 2, 2, undefined],
      );
      assert.deepEqual(
        [outcome.finalResult, outcome.candidateResult === 'Conflict'],
        [label.included ? 'Included' : 'Excluded', label.disputed],
      );
      included += Number(outcome.finalResult === 'Included');
    }
    cursor = page.next;
  }
  assert.equal(included, expected.included);
  const { rows, duplicates, studies } = expected;
  await expectFlow(review, {
    database_results: rows,
    excluded_other: rows - duplicates - studies,
    duplicates,
    records_screened: studies,
    new_studies: included,
  });
  const { items, unanimous } = await body(review.admin.get(`${review.path}/profiles/${screening.profile}/agreement`));
  assert.deepEqual([items, unanimous], [studies, [...labels.values()].filter((label) => !label.disputed).length]);
  await verified(review);
});
