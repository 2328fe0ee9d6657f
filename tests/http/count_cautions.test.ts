// What a count says about retracted studies, and about answers that read like no answer.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { by, cellsOf, Charted, totalsOf } from './support/counts.js';
import { Daemon } from './support/daemon.js';
import { manuscriptOf, textOf } from './support/manuscript.js';
import { markRetracted } from './support/retractions.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

test('counts name their retracted studies, once in the manuscript', async () => {
  const made = await Charted.of(daemon, [{ design: 'trial' }, { design: 'cohort' }, { design: 'trial' }]);
  const id = await made.store(by('design'));
  await made.store(by('country'));
  assert.equal((await made.result(id)).retractions, undefined);

  for (const study of made.review.studies.slice(0, 2)) await markRetracted(made.review, study);
  assert.equal(
    (await made.result(id)).retractions!.text,
    'This includes 2 studies with a retracted report: A0 2010 and A1 2012.',
  );
  const text = textOf(await manuscriptOf(made.review), 'counts');
  assert.equal(
    text.match(/These counts include 2 studies with a retracted report: A0 2010 \[\d+\] and A1 2012 \[\d+\]\./g)
      ?.length,
    1,
  );
});

test('a typed “Not reported” gets another name once a study has no answer', async () => {
  const made = await Charted.of(daemon, [{ country: 'Not reported' }]);
  const id = await made.store(by('country'));
  assert.deepEqual(totalsOf((await made.result(id)).counts!.rows), ['Not reported 1']);

  await made.add([{ design: 'trial' }]);
  assert.deepEqual(totalsOf((await made.result(id)).counts!.rows), ['Not reported (as answered) 1', 'Not reported 1']);
  assert.deepEqual(cellsOf(await made.result(id)), ['Not reported (as answered): A0', 'Not reported: A1']);
});
