// A RevMan review that release 0.6.0 imported has an outcome for each analysis.
import assert from 'node:assert/strict';
import { External } from '../support/adoption.js';
import { Caller, type Schemas } from '../support/caller.js';
import { answerList } from '../support/recipes.js';
import { Review } from '../support/review.js';
import { estimatesOf, importFile, revManFile } from '../support/revman.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

testUpgrade(
  'a new trial under the name of another comparison’s outcome is a finding',
  { from: ['0.6.0'] },
  async ({ daemon }) => {
    const file = revManFile([
      { drug: 'Aspirin', rows: { Aas: [10, 20] } },
      { drug: 'Heparin', rows: { Cole: [8, 10] } },
    ]);
    const { results, addTrial } = await importFile(daemon, file);
    await addTrial('Heparin', [4, 10]);
    await upgrade(daemon);
    const found = await results();
    assert.deepEqual(estimatesOf(found), [0.5, 0.8]);
    assert.deepEqual(
      found.map(({ studies }) => studies.filter(({ needsAttention }) => needsAttention).map(({ reason }) => reason)),
      [[], ['otherOutcome']],
    );
  },
);

testUpgrade(
  'the importer’s waiting load is not doubled when it is loaded again',
  { from: ['0.7.0'] },
  async ({ daemon }) => {
    const admin = new Caller(daemon, 'evidenced:create-project');
    const heading = 'Study,Country,Outcome,n.e,mean.e,sd.e,n.c,mean.c,sd.c';
    const text = [heading, 'Lund 2020,Norway,Pain,50,6,4,50,8,4', 'Berg 2019,Chile,,,,,,,'].join('\n');
    const answers = encodeURIComponent(JSON.stringify(answerList({ direction: 'lower' })));
    const file = { text, headers: { 'Content-Type': 'text/csv' } };
    const { id } = await body(admin.ask('POST', `/v1/project-imports?answers=${answers}`, file));
    const review = Review.of(daemon, admin, id);
    const stages: Schemas['StageView'][] = (await body(admin.get(`${review.path}/stages`))).items;
    const form = stages.find(({ formId }) => formId)!.formId!;
    const external = await External.ofForm(review, form);
    const load = () =>
      external.load([heading, 'Berg 2019,Chile,Pain,50,7,4,50,9,4'], `reviewer=${admin.id}`, 'answer=direction=lower');
    assert.equal((await load()).changed, 1);
    await upgrade(daemon);
    assert.equal((await load()).changed, 0);
    await external.adopt();
    const counts = [];
    for (const study of (await body(admin.get(`${review.path}/studies`))).items)
      counts.push((await body(admin.get(`${review.path}/studies/${study.id}/forms/${form}/session`))).answers.length);
    assert.equal(counts[0], counts[1]);
    await verified(review);
  },
);

testUpgrade(
  'effects that release 0.8.0 imported keep their total, and a joined task is a finding',
  { from: ['0.8.0'] },
  async ({ daemon }) => {
    const rows = ['Lund', 'Berg', 'Moe'].flatMap((name, at) => [
      `${name} 2020,verbal,0.${at + 1},0.04`,
      `${name} 2020,maths,0.${2 * at + 3},0.03`,
    ]);
    const file = ['Study,Task,SMD,Variance', ...rows].join('\n');
    const answers = { direction: 'higher', repeats: 'effects' };
    const { results } = await importFile(daemon, file, answers);
    const [before] = await results();
    await upgrade(daemon);
    const [after] = await results();
    assert.deepEqual(
      [after!.pooled!.estimate, after!.rows[1]!.label],
      [before!.pooled!.estimate, 'Berg 2020, Effect 2'],
    );
    assert.match(after!.unclearNames![0]!.text, /“verbal; maths” to “Task”.*import the file again/);
    const [again] = await (await importFile(daemon, file, answers)).results();
    assert.deepEqual([again!.pooled!.estimate, again!.unclearNames], [before!.pooled!.estimate, undefined]);
  },
);
