// The served description: its examples are true, and it has what generated clients need.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Ajv } from 'ajv';
import { newKey, type Caller } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { Review } from './support/review.js';

const text = readFileSync('api/openapi.json', 'utf8'),
  description = JSON.parse(text);
const operations = Object.entries<object>(description.paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, operation]) => ({ ...operation, path, method: method.toUpperCase() })),
);
const named = (id: string) => operations.find((operation) => operation.operationId === id);
const resolve = (node: any) =>
  node.$ref
    ?.split('/')
    .slice(1)
    .reduce((at: any, name: string) => at[name], description) ?? node;

const UUID = /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;

/** Sends examples. An example's id stands for the same real id wherever it occurs. */
class Examples {
  readonly ids = new Map<string, string>();
  readonly checked = new Set<string>();

  constructor(readonly review: Review) {}

  send(caller: Caller, id: string, changes = {}, key: string = newKey()) {
    const { method, path, requestBody } = named(id);
    const body = requestBody && JSON.stringify({ ...requestBody.content['application/json'].example, ...changes });
    return caller.ask(method, this.review.filled(path), {
      key,
      text: body?.replace(UUID, (one: string) => this.ids.get(one) ?? one),
    });
  }

  async succeeds(caller: Caller, id: string, key?: string) {
    const reply = await this.send(caller, id, {}, key);
    assert.ok(reply.status < 300, reply.text);
    assert.deepEqual(
      reply.json,
      this.#expected(named(id).responses[reply.status].content['application/json'].example, reply.json),
    );
    this.checked.add(id);
    return reply.json;
  }

  async refuses(outcome: string, caller: Caller, id: string, changes = {}, key?: string) {
    const { json } = await this.send(caller, id, changes, key);
    assert.deepEqual(
      json,
      this.#expected(
        resolve(resolve(named(id).responses[409]).content['application/problem+json'].examples[outcome]).value,
        json,
      ),
    );
  }

  /** The example with the ids, stamps and times of this run. */
  #expected(example: any, real: any, member = ''): unknown {
    if (Array.isArray(example)) return example.map((item, i) => this.#expected(item, real?.[i]));
    if (example !== null && typeof example === 'object')
      return Object.fromEntries(
        Object.entries(example).map(([name, item]) => [name, this.#expected(item, real?.[name], name)]),
      );
    if (typeof example !== 'string' || typeof real !== 'string') return example;
    if (/^(commandId|stamp|instance|.*At)$/.test(member)) return real;
    if (example.match(UUID) && !this.ids.has(example)) this.ids.set(example, real);
    return this.ids.get(example) ?? example;
  }
}

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start({ console: 'off' });
});
after(() => daemon.done());

test('the description is served without a token or a console', async () => {
  const url = `${daemon.api}/v1/openapi.json`,
    response = await fetch(url);
  assert.equal(response.headers.get('content-type'), 'application/json');
  assert.ok((await response.text()) === text, 'it differs from api/openapi.json');
  assert.equal((await fetch(url, { method: 'POST' })).status, 405);
});

test('the core comes first, and its example requests get its example responses', async () => {
  const review = await Review.create(daemon),
    { admin } = review,
    examples = new Examples(review);
  const ada = await review.member('reviewer'),
    ben = await review.member('reviewer'),
    cy = await review.member('reviewer');
  await review.addStudies([{ title: 'A trial' }]);
  review.form = (await examples.succeeds(admin, 'createForm')).id;
  review.stage = (await examples.succeeds(admin, 'createStage')).id;
  await examples.succeeds(admin, 'publishForm');
  for (const id of ['nextStudy', 'claimStudy', 'renewClaim', 'leaveClaim']) await examples.succeeds(ada, id);

  const key = newKey();
  for (const id of ['save', 'save', 'getSession']) await examples.succeeds(ada, id, key);
  await examples.refuses('CommandDigestMismatch', ada, 'save', { answers: [] }, key);
  await examples.refuses('ValidationFailed', ben, 'complete', { baseVersion: null, answers: [] });
  await examples.succeeds(ada, 'complete');
  await examples.refuses('StaleBase', ada, 'complete');
  await examples.send(ben, 'claimStudy');
  await examples.refuses('AtCapacity', cy, 'claimStudy');
  await examples.send(ben, 'leaveClaim');

  const commandId = newKey();
  await examples.succeeds(admin, 'completeStage', commandId);
  const { path, requestBody } = named('completeStage');
  const ended = await admin.finish(review.filled(path), {
    key: commandId,
    body: requestBody.content['application/json'].example,
  });
  assert.equal(ended.json.refusal, null, ended.text);
  await examples.refuses('StageCompleted', ben, 'save');

  const core = operations.filter((operation) => operation['x-core']).map((operation) => operation.operationId);
  assert.deepEqual(
    core.filter((id) => !examples.checked.has(id)),
    [],
  );
  assert.deepEqual(
    operations.slice(0, core.length).map((operation) => operation.operationId),
    core,
  );
});

test('request headers are plain strings', () => {
  const headers = operations
    .flatMap((operation) => operation.parameters ?? [])
    .map(resolve)
    .filter((one) => one.in === 'header');
  assert.deepEqual(new Set(headers.map((header) => JSON.stringify(header.schema))), new Set(['{"type":"string"}']));
});

test('every response can be read as JSON, text or bytes', () => {
  for (const { operationId, responses } of operations)
    assert.ok(
      Object.keys(responses[200].content).some((type) => /^text\/|^application\/(json|octet-stream)$/.test(type)),
      operationId,
    );
});

test('every body other than JSON and plain text is bytes, which a generated client passes unchanged', () => {
  const faults = operations.flatMap(({ operationId, requestBody = {}, responses }) =>
    [requestBody, ...Object.values(responses)]
      .flatMap((body) => Object.entries<any>(resolve(body).content ?? {}))
      .filter(([type]) => !/^(application\/(problem\+)?json|text\/plain)$/.test(type))
      .filter(([, { schema }]) => schema.type !== 'string' || schema.format !== 'binary')
      .map(([type]) => `${operationId} ${type}`),
  );
  assert.deepEqual(faults, []);
});

test('no response has a closed set of names', () => {
  const visited = new Set<object>();
  const visit = (node: any, at: string) => {
    if (node === null || typeof node !== 'object' || visited.has(node)) return;
    visited.add(node);
    const isConstant = /\/(outcome|type|Idempotency-Replayed\/schema)$/.test(at) && node.enum?.length === 1;
    assert.ok(typeof node.enum?.[0] !== 'string' || isConstant, at);
    if (node.$ref) visit(resolve(node), at);
    for (const [name, child] of Object.entries(node)) visit(child, `${at}/${name}`);
  };
  for (const { operationId, responses } of operations) visit(responses, operationId);
  assert.ok(visited.has(description.components.schemas.StaleBase));
  assert.ok(description.components.schemas.SessionReceipt.properties.state['x-extensible-enum'].includes('completed'));
});

test('a validating client accepts a later state and outcome, and sends only known values', () => {
  const ajv = new Ajv({ strict: false, validateFormats: false, validateSchema: false });
  const accepts = ({ schema, example }: any, changes: object) =>
    ajv.validate({ ...schema, components: description.components }, { ...example, ...changes });
  const { responses } = named('save'),
    receipt = responses[200].content['application/json'],
    problem = resolve(responses[409]).content['application/problem+json'];
  assert.deepEqual(
    ['later', 7].map((state) => accepts(receipt, { state })),
    [true, false],
  );
  assert.deepEqual(
    ['Later', 7].map((outcome) => accepts(problem, { ...resolve(problem.examples.StaleBase).value, outcome })),
    [true, false],
  );
  const request = named('setMember').requestBody.content['application/json'];
  assert.deepEqual(
    ['reviewer', 'later'].map((role) => accepts(request, { roles: [role] })),
    [true, false],
  );
});
