import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Client, IncompleteDownload, wholeBlob } from '#client';

const CONTENT = 'id,title\n1,A trial\n',
  MARKED = `${CONTENT}\nevidenced-end 0000000000000019\n`;

/** Its responses arrive in chunks of this size, and always end as if complete. */
function clientOf(text: string, chunkSize: number, init: ResponseInit): Client {
  const body = () =>
    new ReadableStream({
      start(output) {
        for (let at = 0; at < text.length; at += chunkSize)
          output.enqueue(new TextEncoder().encode(text.slice(at, at + chunkSize)));
        output.close();
      },
    });
  return new Client({
    person: 'ada',
    channel: null,
    baseUrl: 'http://service.test',
    token: () => 'token',
    fetch: () => Promise.resolve(new Response(body(), init)),
  });
}

async function exported(name: 'references.csv' | 'review.zip', client: Client): Promise<string> {
  const result = await client.exports.open(`/v1/projects/{project}/exports/${name}`, { path: { project: 'p' } });
  assert.ok(result.outcome === 'Done');
  return (await wholeBlob(result.body)).text();
}

test('a table fails wherever it is cut, whatever length a compressing proxy gave it', async () => {
  const headers = { 'Body-Length': `${CONTENT.length}`, 'Content-Encoding': 'gzip', 'Content-Length': '7' };
  const table = (text: string, chunkSize: number) => exported('references.csv', clientOf(text, chunkSize, { headers }));
  for (let size = 0; size < CONTENT.length; size++) {
    assert.equal(await table(CONTENT, size + 1), CONTENT);
    await assert.rejects(table(CONTENT.slice(0, size), 7), IncompleteDownload);
  }
});

test('an archive loses its end mark however it is chunked, and fails wherever it is cut', async () => {
  const headers = { 'Preference-Applied': 'end-mark' };
  const archive = (text: string, chunkSize: number) => exported('review.zip', clientOf(text, chunkSize, { headers }));
  for (let size = 0; size < MARKED.length; size++) {
    assert.equal(await archive(MARKED, size + 1), CONTENT);
    await assert.rejects(archive(MARKED.slice(0, size), 7), IncompleteDownload);
  }
  await assert.rejects(archive(MARKED.slice(1), 7), IncompleteDownload);
});

test('a range that is shorter than its Content-Range is not returned', async () => {
  const init = { status: 206, headers: { 'Content-Disposition': 'attachment', 'Content-Range': 'bytes 0-3/9' } };
  for (const [text, outcome] of [
    ['%PDF', 'Done'],
    ['%PD', 'Unanswered'],
  ] as const)
    assert.equal(
      (await clientOf(text, 2, init).files.get('p', 'f', { range: { start: 0, end: 4 }, patienceMs: -1 })).outcome,
      outcome,
    );
});
