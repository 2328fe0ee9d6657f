// A study's files by the front end's client, against the real daemon.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { Daemon } from '../http/support/daemon.js';
import { Review } from '../http/support/review.js';
import { clientOf, Line } from './support/work.js';

test('a file is matched, uploaded once although a response is lost, read in part and deleted', async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const review = await Review.ready(daemon),
    { project } = review,
    study = review.studies[0]!,
    line = new Line(daemon);
  const { files } = clientOf(review.admin, line),
    bytes = Buffer.from(`%PDF-${randomBytes(100_000).toString('hex')}`),
    name = `${study}.pdf`;
  const matched = await files.match(project, [{ path: name }]);
  assert.equal(matched.outcome === 'Done' && matched.matches[0]!.studies[0]!.id, study);
  let lost = 0;
  line.loses = (method) => (method === 'POST' && lost++ === 0 ? 'unanswered' : undefined);
  const uploaded = await files.upload(project, study, Object.assign(new Blob([bytes]), { name }));
  assert.ok(uploaded.outcome === 'Done' && uploaded.replayed);
  const listed = await files.list(project, study),
    { id } = uploaded.receipt;
  assert.deepEqual(listed.outcome === 'Done' && listed.value.items.map((file) => file.name), [name]);
  assert.deepEqual(await files.get(project, id, { range: { start: 131_000, end: 132_000 } }), {
    outcome: 'Done',
    bytes: new Uint8Array(bytes.subarray(131_000, 132_000)),
    mediaType: 'application/pdf',
    sizeBytes: bytes.length,
  });
  assert.equal((await files.delete(project, id)).outcome, 'Done');
  assert.equal((await files.get(project, id)).outcome, 'NotFound');
});
