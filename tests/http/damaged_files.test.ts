// Every route that takes a file gets it cut short, damaged and too large. DAMAGE_SEED chooses other damage.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { request } from 'node:http';
import { json } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { External, idle } from './support/adoption.js';
import { fileOf } from './support/bulk.js';
import { asOperator, newKey, type Reply } from './support/caller.js';
import { operations, type Problem } from './support/contract.js';
import { Daemon } from './support/daemon.js';
import { blocksOf, deleteProject, dump } from './support/dump.js';
import {
  damaged,
  folder,
  REFERENCES,
  RETRACTIONS,
  REVIEW_EXCESSES,
  REVIEWS,
  seeded,
  sheetOfStudies,
  tableExcesses,
  ZINC,
  zip,
  type Excess,
  type Samples,
} from './support/file_samples.js';
import { pdf } from './support/full_texts.js';
import { JPEG, png } from './support/outside.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';

const SEED = Number(process.env['DAMAGE_SEED'] ?? 1);
const FEWEST_COPIES = 15;

type Route = { path: string; samples: Samples; excesses: Excess[]; isOperators?: boolean };

let daemon: Daemon;
before(async () => (daemon = await Daemon.start({ 'file-max-mib': '1' })));
after(() => daemon.done());

const tableRoute = (path: string, header: string, rows: string[]): Route => ({
  path,
  samples: { 'table.csv': Buffer.from([header, ...rows].join('\n')) },
  excesses: [...tableExcesses(header, rows[0]!), [/250000/, () => `${header}\n${'x,x\n'.repeat(250_001)}`]],
});

const ROUTES: Record<string, (review: Review) => Route | Promise<Route>> = {
  previewProjectImport: () => ({ path: '/v1/project-imports/preview', samples: REVIEWS, excesses: REVIEW_EXCESSES }),
  importProject: () => ({ path: '/v1/project-imports', samples: REVIEWS, excesses: REVIEW_EXCESSES }),
  createImport: ({ path }) => ({
    ...tableRoute(`${path}/imports`, 'journal,title', ['BMJ,Zinc']),
    samples: REFERENCES,
  }),
  createBulkUpdate: ({ path, studies }) =>
    tableRoute(
      `${path}/bulk-updates`,
      'studyId,title',
      studies.map((id) => `${id},Zinc for colds`),
    ),
  async loadExternalData(review) {
    const reviewer = await review.member('reviewer');
    const stage = await Screening.add(review, { agreement: { mode: 'single' } }, { source: 'external' });
    await idle(review);
    return tableRoute(
      `${stage.path}/external-data?reviewer=${reviewer.id}`,
      'studyId,Decision',
      review.studies.map((id) => `${id},include`),
    );
  },
  async previewExternalData(review) {
    await review.addForm({ target: 1 });
    const { path } = await External.ofForm(review);
    return {
      ...tableRoute(`${path}/external-data/preview?answer=layout%3Dresults`, 'Study,Cases,N', ['Lund 2020,3,18']),
      excesses: [[/limit of 5000 studies/, () => sheetOfStudies(5001)]],
    };
  },
  uploadFile: ({ path, studies }) => ({
    path: `${path}/studies/${studies[0]}/files`,
    samples: { 'paper.pdf': Buffer.from('%PDF-1.7\n1 0 obj<<>>endobj\n%%EOF\n') },
    excesses: [[/1048576|1 MiB/, () => pdf(1024 * 1024 + 1)]],
  }),
  uploadOutsideFigure: ({ path }) => ({
    path: `${path}/outside-figures`,
    samples: { 'figure.png': png(40, 30), 'figure.jpg': JPEG },
    excesses: [[/16,?000/, () => png(16001, 1)]],
  }),
  uploadScriptFile: ({ path }) => ({
    path: `${path}/script-files?path=values.csv`,
    samples: {
      'values.csv': Buffer.from('term,estimate,conf.low,conf.high\r\n"A, B",0.8,0.5,1.2\r\nC,1e-3,NA,NA\r\n'),
    },
    excesses: [[/500 rows/, () => `term,estimate\n${'A,1\n'.repeat(501)}`]],
  }),
  loadRetractionList() {
    const [header, row] = RETRACTIONS.split('\n') as [string, string];
    return {
      path: '/v1/server/retractions?force=true',
      samples: { 'list.csv': Buffer.from(RETRACTIONS) },
      excesses: [
        ...tableExcesses(header, row),
        [/300000 rows/, () => `${header}\n${'1,,,,,,Correction,\n'.repeat(300_001)}`],
      ],
      isOperators: true,
    };
  },
  async loadProject(review) {
    await idle(review);
    const [block] = blocksOf(readFileSync(dump(review)));
    deleteProject(review);
    return {
      path: `/v1/operator/projects/${review.project}/dump-blocks`,
      samples: { block: block! },
      excesses: [],
      isOperators: true,
    };
  },
};

const fileRoutes = operations.filter(({ operation }) =>
  Object.keys(operation.requestBody?.content ?? {}).some((type) => !type.endsWith('json')),
);

/** What the response, or the operation in it, says is wrong with the file. */
async function causesOf({ admin, path }: Review, { status, json: result }: Reply): Promise<string[]> {
  const messages = (list: { message: string }[] = []) => list.map(({ message }) => message);
  if (status >= 400) return [result.detail, ...messages(result.errors)];
  const bulk = result.result?.bulkUpdate;
  const causes = [result.obstacle, bulk?.message, ...messages(bulk?.refusals)];
  if (result.kind === 'import' && (result.status !== 'succeeded' || result.report?.warned > 0))
    for (const row of (await body(admin.get(`${path}/operations/${result.id}/rows`))).items) causes.push(row.sentence);
  return causes.filter((cause) => cause !== undefined);
}

async function assertExplained(review: Review, reply: Reply, what: string): Promise<string> {
  const context = `${what} (seed ${SEED}): ${reply.text.slice(0, 1500)}`;
  assert.ok([200, 400, 409, 413, 415].includes(reply.status) && !reply.json.retryable, context);
  const causes = await causesOf(review, reply);
  if (reply.json.phase !== undefined && reply.json.status !== 'succeeded') assert.notEqual(causes.length, 0, context);
  for (const cause of causes) {
    assert.match(cause, /\p{L}+ \p{L}+/u, context);
    assert.doesNotMatch(cause, /\0|\(null\)/, context);
  }
  return causes.join(' ');
}

/** The daemon refuses by Content-Length, so the body is never sent. */
async function announce(review: Review, route: Route, method: string, size: number): Promise<Problem> {
  const headers = {
    'Content-Type': 'application/octet-stream',
    'Content-Length': size,
    'Idempotency-Key': newKey(),
    Expect: '100-continue',
  };
  const sent = route.isOperators
    ? request({ socketPath: daemon.control, path: route.path, method, headers })
    : request(daemon.api + route.path, {
        method,
        headers: { ...headers, Authorization: `Bearer ${review.admin.token}` },
      });
  sent.on('continue', () => sent.destroy(new Error(`${size} bytes are accepted`))).flushHeaders();
  const [response] = await once(sent, 'response');
  const problem = await json(response);
  sent.destroy();
  return problem as Problem;
}

test('every route that takes a file has samples', () => {
  assert.deepEqual(fileRoutes.map(({ operation }) => operation.operationId).sort(), Object.keys(ROUTES).sort());
});

test('a cut RevMan file, an open quotation mark and 5,001 studies are each refused with their reason', async () => {
  const { admin } = await Review.create(daemon);
  for (const path of ['/v1/project-imports/preview', '/v1/project-imports']) {
    const reason = async (file: string | Buffer) =>
      (await admin.refused('Malformed', 'POST', path, fileOf(file))).detail;
    assert.match(await reason(ZINC.subarray(0, -3000)), /XML/);
    assert.match(await reason('Study,logOR,SE\n"Ek 2019,0.2,0.1\nLund 2020,0.4,0.3\n'), /quot/);
    assert.match(await reason(sheetOfStudies(5001)), /limit of 5000 studies/);
  }
});

/** Their files are stored or read as bytes. */
const BINARY_ROUTES = ['uploadFile', 'uploadOutsideFigure', 'uploadScriptFile', 'loadProject'];

test('a RevMan package asks for the encoding of the one entry that is not UTF-8', async () => {
  const { admin } = await Review.create(daemon);
  const entries = folder('tests/fixtures/revman/package');
  const name = 'CD01-study-information.csv';
  const file = fileOf(zip({ ...entries, [name]: Buffer.from(entries[name]!.toString(), 'latin1') }));
  const path = '/v1/project-imports/preview';
  const [error] = (await admin.refused('ValidationFailed', 'POST', path, file)).errors!;
  assert.match(error!.message, /study-information\.csv: Line 3 is not in UTF-8/);
  assert.match(error!.encodings![0]!.lines[0]!, /^Møller 2019/);
  assert.deepEqual(
    await body(admin.ask('POST', `${path}?encoding=Windows-1252`, file)),
    await body(admin.ask('POST', path, fileOf(zip(entries)))),
  );
});

for (const { method, operation } of fileRoutes) {
  const verb = method.toUpperCase();
  const setUp = async () => {
    const review = await Review.ready(daemon, 3);
    const route = await ROUTES[operation.operationId]!(review);
    const send = (file: string | Uint8Array, path = route.path) =>
      route.isOperators ? asOperator(daemon, verb, path, Buffer.from(file)) : review.admin.finish(path, fileOf(file));
    return { review, route, send };
  };

  test(`${operation.operationId} takes a damaged file, or says what is wrong with it`, async () => {
    const { review, route, send } = await setUp();
    const below = seeded(SEED);
    await assertExplained(review, await send(''), 'an empty file');
    for (let sent = 0; sent < FEWEST_COPIES;)
      for (const [name, sample] of Object.entries(route.samples))
        for (const [what, copy] of damaged(sample, below)) {
          await assertExplained(review, await send(copy), `${name}, ${what}`);
          sent++;
        }
    // A request that is refused whatever its file would prove nothing.
    await body(send(Object.values(route.samples)[0]!));
  });

  if (!BINARY_ROUTES.includes(operation.operationId))
    test(`${operation.operationId} asks for an encoding, and then takes it`, async () => {
      const { route, send } = await setUp();
      const table =
        route.samples['table.csv'] ?? route.samples['list.csv'] ?? 'Study,Title,logOR,SE\nEk 2019,Zinc,0.2,0.1';
      const [header, ...rows] = Buffer.from(table).toString().trim().split(/\r?\n/);
      const file = Buffer.from([`${header},Remark`, ...rows.map((row) => `${row},Dvo\xf8\xe1k`)].join('\n'), 'latin1');
      const { status, json: problem } = await send(file);
      assert.deepEqual([status, problem.outcome, problem.errors[0].code], [409, 'ValidationFailed', 'invalidUtf8']);
      const [western, central] = problem.errors[0].encodings;
      assert.match(western.lines[0], /Dvoøák$/);
      assert.match(central.lines[0], /Dvořák$/);
      const reply = await send(file, `${route.path}${route.path.includes('?') ? '&' : '?'}encoding=${central.name}`);
      // A sheet's import has further questions.
      if (operation.operationId === 'importProject') assert.match(reply.json.detail, /leaves questions open/);
      else await body(Promise.resolve(reply));
    });

  test(`${operation.operationId} names the limit that a file exceeds`, async () => {
    const { review, route, send } = await setUp();
    const wrong = [];
    for (const [cause, make] of route.excesses) {
      const given = await assertExplained(review, await send(make()), String(cause));
      if (!cause.test(given)) wrong.push(`${cause}: ${given.slice(0, 300)}`);
    }
    assert.deepEqual(wrong, []);
    assert.equal((await announce(review, route, verb, operation['x-max-bytes']! + 1)).outcome, 'BodyTooLarge');
  });
}
