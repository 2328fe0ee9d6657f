// Writes the description of the API: openapi.yaml (3.1), openapi-3.0.json, openapi.json (3.0 with open enums, as served),
// openapi-core.json (its small subset) and problems/*.md. Also evidencectl's routes.def and the console's audit-labels.ts.
//
//   generate.mjs TABLES OUT TEXT...   TABLES: what tools/describe prints; OUT: the directory to write to
//
// Facts come from TABLES, descriptions from the TEXT files: prose.yaml and those of the features. A missing or unused one is an error.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import yaml from 'yaml';
import { withByteBodies } from './byte-bodies.ts';
import { openResponses } from './open-responses.mjs';
import { auditLabels, routeTable } from './route-lists.ts';
import { withStandIns } from './stand-ins.ts';
import { subset } from './subset.ts';

const tables = JSON.parse(readFileSync(process.argv[2], 'utf8'));
const out = process.argv[3];

const faults = [];
const used = new Set();

const prose = yaml.parse(readFileSync(process.argv[4], 'utf8'));
for (const file of process.argv.slice(5))
  for (const [section, entries] of Object.entries(yaml.parse(readFileSync(file, 'utf8'))))
    for (const [key, entry] of Object.entries(entries)) {
      if ((prose[section] ??= {})[key] !== undefined) faults.push(`${file} repeats ${section}.${key}`);
      prose[section][key] = entry;
    }

// The words at this place of prose.yaml; noted as used.
function words(...path) {
  let at = prose;
  for (const step of path) at = at?.[step];
  if (at === undefined) {
    faults.push(`the API text has no ${path.join('.')}`);
    return '';
  }
  used.add(path.join('\u0000'));
  return typeof at === 'string' ? at.trim() : at;
}

const pascal = name => name.split('_').map(part => part[0].toUpperCase() + part.slice(1)).join('');
const camel = name => name[0].toLowerCase() + name.slice(1);
const ref = (section, name) => ({ $ref: `#/components/${section}/${name}` });
const outcomeOf = Object.fromEntries(tables.outcomes.map(outcome => [outcome.name, outcome]));
const core = words('core');
const components = { schemas: {}, parameters: {}, responses: {}, headers: {}, examples: {}, securitySchemes: {} };

// Schemas of types. One that is both asked and answered has two: what is asked may leave out by null and takes no
// member it does not know; what is answered may grow.

const asked = new Set(), answered = new Set();

// A request body that a response repeats keeps its one schema, and so do the types in it.
const isEchoed = type => prose.types[type]?.echoed === true;

function collect(type, into) {
  if (type === null || into.has(type) || (into === answered && isEchoed(type))) return;
  into.add(type);
  for (const field of tables.types[type]) collect(field.of, into);
}
for (const command of tables.commands) {
  collect(command.request, asked);
  collect(command.answer, answered);
}

const schemaName = (type, request) => pascal(type) + (request && answered.has(type) ? 'Input' : '');

function orNull(schema) {
  if (schema.$ref !== undefined) {
    const name = schema.$ref.split('/').pop();
    const whole = components.schemas[name];
    const nullable = { ...whole, type: [whole.type, 'null'] };
    if (whole.enum !== undefined) nullable.enum = [...whole.enum, null];
    components.schemas[`${name}OrNull`] = nullable;
    return ref('schemas', `${name}OrNull`);
  }
  return { ...schema, type: [schema.type, 'null'] };
}

function text(maxBytes) {
  return { type: 'string', maxLength: maxBytes, 'x-max-bytes': maxBytes };
}

function number(field) {
  const schema = { type: 'integer', format: 'int64' };
  if (field.least !== null) schema.minimum = field.least;
  if (field.most !== null) schema.maximum = field.most;
  return schema;
}

function enumeration(set) {
  components.schemas[pascal(set)] ??= { type: 'string', description: words('enums', set), enum: tables.names[set] };
  return ref('schemas', pascal(set));
}

function value(field, request) {
  switch (field.kind) {
    case 'uuid': return { type: 'string', format: 'uuid' };
    case 'boolean': return { type: 'boolean' };
    case 'stamp': return { type: 'string', pattern: '^[0-9]{1,20}$' };
    case 'time': return { type: 'string', format: 'date-time' };
    case 'number': return number(field);
    case 'string': return text(field.max);
    case 'enum': return enumeration(field.names);
    case 'nest': return structure(field.of, request || isEchoed(field.of));
    case 'list': return { type: 'array', maxItems: field.max, items: structure(field.of, request) };
    case 'strings': return { type: 'array', maxItems: field.max, items: text(field.maxBytes) };
    case 'uuids': return { type: 'array', maxItems: field.max, items: { type: 'string', format: 'uuid' } };
    case 'value': return ref('schemas', 'AnswerValue');
    default: throw new Error(`no schema for a ${field.kind}: ${field.key}`);
  }
}

// Strings that are names of a set although the table does not say so.
function narrowed(type, field, schema) {
  const set = prose.types[type]?.names?.[field.key];
  if (set === undefined) return schema;
  used.add(['types', type, 'names', field.key].join('\u0000'));
  const name = set === 'errorCode' ? ref('schemas', 'ErrorCode') : enumeration(set);
  return schema.type === 'array' ? { ...schema, items: name } : name;
}

function member(type, field, request) {
  let schema = narrowed(type, field, value(field, request));
  if (field.need === 'nullable' || (request && field.need === 'optional')) schema = orNull(schema);
  const own = prose.types[type]?.members?.[field.key] !== undefined;
  return { ...schema, description: own ? words('types', type, 'members', field.key) : words('members', field.key) };
}

function structure(type, request) {
  const name = schemaName(type, request);
  if (components.schemas[name] !== undefined) return ref('schemas', name);
  const schema = (components.schemas[name] = { type: 'object', description: words('types', type, 'description') });
  const required = tables.types[type].filter(field => field.need !== 'optional').map(field => field.key);
  if (required.length > 0) schema.required = required;
  schema.properties = {};
  for (const field of tables.types[type]) schema.properties[field.key] = member(type, field, request);
  // Members that the service renders itself, because no table can describe them.
  Object.assign(schema.properties, prose.types[type]?.rendered);
  if (request) schema.additionalProperties = false;
  return ref('schemas', name);
}

function answerValue() {
  const string = text(tables.limits.answerTextBytes);
  const exact = Number.MAX_SAFE_INTEGER;
  return {
    description: "An answer: a string (text, decimal, date, an option, an instance's name), a whole number, true or false, a list of options or of unit instances, or a series.",
    oneOf: [
      string,
      { type: 'integer', format: 'int64', minimum: -exact, maximum: exact },
      { type: 'boolean' },
      { type: 'array', maxItems: tables.limits.answerTexts, items: string },
      { type: 'array', minItems: 1, maxItems: tables.limits.answerPoints, items: structure('answer_point', false) },
    ],
  };
}

function errorCodes() {
  const lines = tables.errorCodes.map(({ code, sentence }) => `- \`${code}\`: ${sentence}`);
  return { type: 'string', description: `The error code.\n\n${lines.join('\n')}`, enum: tables.errorCodes.map(({ code }) => code) };
}

// Problems.

const operationPath = '/v1/projects/{project}/operations/{operation}';
const awaitsOperation = command => command.beginsOperation || (command.path === operationPath && command.method === 'get');
const operationRefusals = tables.outcomes.filter(outcome => outcome.endsOperation).map(outcome => outcome.name);

// What a well made client never meets is described once, as every operation's default.
const expected = [400, 401, 404, 409, 413, 415, 429, 503];
const edgeOnly = tables.edge.filter(name => !expected.includes(outcomeOf[name].status));
const statusesOf = { NotImplemented: [501, 505] };

function problemExample(outcome) {
  const own = prose.outcomes[outcome.name] ?? {};
  const example = {
    type: `urn:evidenced:problem:${outcome.kebab}`,
    title: outcome.title,
    status: outcome.status,
    detail: own.detail ?? outcome.detail,
    ...(outcome.advice && { advice: outcome.advice }),
    instance: 'urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e',
    outcome: outcome.name,
  };
  const { reason, ...others } = own.example ?? {};
  if (reason !== undefined) example.reason = reason;
  example.retryable = outcome.retryable;
  if (outcome.status === 409) example.commandId = '4e5f6071-8293-44a5-b6c7-d8e9f0011223';
  return { ...example, ...others };
}

function ownMembers(outcome) {
  const operation = { ...ref('schemas', 'OperationView'), description: words('problemMembers', 'operation') };
  return { ...prose.outcomes[outcome.name]?.members, ...(outcome.endsOperation && { operation }) };
}

function problem(outcome) {
  const own = prose.outcomes[outcome.name];
  const about = member => words('problemMembers', member);
  const statuses = statusesOf[outcome.name];
  return {
    type: 'object',
    description: `${outcome.title}. ${words('outcomes', outcome.name, 'means')}`,
    required: ['type', 'title', 'status', 'detail', 'outcome', 'retryable', ...(own.required ?? [])],
    properties: {
      type: { type: 'string', const: `urn:evidenced:problem:${outcome.kebab}`, description: about('type') },
      title: { type: 'string', description: about('title') },
      status: { type: 'integer', ...(statuses ? { enum: statuses } : { const: outcome.status }), description: about('status') },
      detail: { type: 'string', description: about('detail') },
      advice: { type: 'string', description: about('advice') },
      cause: { type: 'string', description: about('cause') },
      instance: { type: 'string', description: about('instance') },
      outcome: { type: 'string', const: outcome.name, description: about('outcome') },
      retryable: { type: 'boolean', const: outcome.retryable, description: about('retryable') },
      commandId: { type: 'string', format: 'uuid', description: about('commandId') },
      ...ownMembers(outcome),
    },
    examples: [problemExample(outcome)],
  };
}

function problemSchema(name) {
  components.schemas[name] ??= problem(outcomeOf[name]);
  return ref('schemas', name);
}

function problemHeaders(names) {
  const headers = { 'X-Request-Id': ref('headers', 'RequestId') };
  if (names.some(name => outcomeOf[name].retryable)) headers['Retry-After'] = ref('headers', 'RetryAfter');
  if (names.includes('Unauthenticated')) headers['WWW-Authenticate'] = ref('headers', 'WwwAuthenticate');
  if (names.includes('MethodNotAllowed')) headers.Allow = ref('headers', 'Allow');
  return headers;
}

function problemResponse(names) {
  const schemas = names.map(problemSchema);
  const several = {
    oneOf: schemas,
    discriminator: {
      propertyName: 'outcome',
      mapping: Object.fromEntries(names.map((name, i) => [name, schemas[i].$ref])),
    },
  };
  const title = name => `${outcomeOf[name].title}.`;
  return {
    description: names.length === 1 ? title(names[0]) : names.map(name => `- \`${name}\`: ${title(name)}`).join('\n'),
    headers: problemHeaders(names),
    content: { 'application/problem+json': { schema: names.length === 1 ? schemas[0] : several } },
  };
}

// A core command's own refusals, each with its meaning, the recovery and an example.
function explainedResponse(names) {
  const response = problemResponse(names);
  const explain = name => `- \`${name}\`: ${words('outcomes', name, 'means')} ${words('outcomes', name, 'do')}`.replaceAll('\n', '\n  ');
  for (const name of names) components.examples[name] = { summary: name, value: problemExample(outcomeOf[name]) };
  response.content['application/problem+json'].examples = Object.fromEntries(names.map(name => [name, ref('examples', name)]));
  return { ...response, description: names.map(explain).join('\n') };
}

// One outcome alone at its status, or the same few for all commands of a kind, are written once.
function sharedResponse(name, names) {
  const response = problemResponse(names);
  const before = components.responses[name];
  if (before !== undefined && JSON.stringify(before) !== JSON.stringify(response))
    faults.push(`the outcomes at ${name} differ between commands`);
  components.responses[name] = response;
  return ref('responses', name);
}

const conflictNames = new Map();

function conflictResponse(command, names) {
  const response = core.includes(command.name) ? explainedResponse(names) : problemResponse(names);
  if (awaitsOperation(command)) response.headers['Preference-Applied'] = ref('headers', 'PreferenceApplied');
  if (command.beginsOperation) response.headers['Idempotency-Replayed'] = ref('headers', 'IdempotencyReplayed');
  const key = JSON.stringify(response);
  if (!conflictNames.has(key)) conflictNames.set(key, `${command.name}Conflict`);
  components.responses[conflictNames.get(key)] = response;
  return ref('responses', conflictNames.get(key));
}

function refusals(command) {
  const names = tables.outcomes.map(outcome => outcome.name).filter(
    name => [...command.outcomes, ...tables.edge, ...(awaitsOperation(command) ? operationRefusals : [])].includes(name) && !edgeOnly.includes(name));
  const responses = {};
  for (const status of [...new Set(names.map(name => outcomeOf[name].status))].sort()) {
    const here = names.filter(name => outcomeOf[name].status === status);
    const unavailable = `UnavailableTo${command.writes ? 'Write' : 'Read'}${here.includes('LockUnavailable') ? 'WithLocks' : ''}`;
    if (status === 409) responses[status] = conflictResponse(command, here);
    else if (here.length === 1) responses[status] = sharedResponse(here[0], here);
    else if (status === 503) responses[status] = sharedResponse(unavailable, here);
    else faults.push(`the ${status} response of ${command.name} has no name`);
  }
  responses.default = sharedResponse('Transport', edgeOnly);
  return responses;
}

// Operations.

// Headers of requests.
function headerParameters() {
  const made = components.parameters;
  made.Range = {
    name: 'Range', in: 'header', schema: { type: 'string' },
    description: 'One range of bytes: `bytes=0-65535`, `bytes=1024-` or `bytes=-1024`. Anything else gets the whole file.',
  };
  made.IfRange = {
    name: 'If-Range', in: 'header', schema: { type: 'string' },
    description: "`Range` is ignored unless this is the file's `ETag`.",
  };
  made.IdempotencyKey = {
    // With `format: uuid`, generated Python clients pass their HTTP library an object that it rejects.
    name: 'Idempotency-Key', in: 'header', required: true, schema: { type: 'string' },
    description: 'A client-generated UUID of any version except 8. Use a new one per command and the same one for retries.',
    example: '4e5f6071-8293-44a5-b6c7-d8e9f0011223',
  };
  made.IfNoneMatch = {
    name: 'If-None-Match', in: 'header', schema: { type: 'string' },
    description: 'The cached `ETag`. The response is 304 if it is current.',
  };
  made.IfMatch = {
    name: 'If-Match', in: 'header', schema: { type: 'string' },
    description: 'The last `ETag` the client saw. The response is 412 if it has changed. One header, at most 1 KiB.',
    example: '"7"',
  };
  made.IfNoneThere = {
    name: 'If-None-Match', in: 'header', schema: { type: 'string' },
    description: '`*`: create only; 412 if the resource exists. A request without this or `If-Match` gets 428.',
    example: '*',
  };
  made.LockToken = {
    name: 'Lock-Token', in: 'header', schema: { type: 'string' },
    description: "Commit only while this token holds the study's lock; otherwise `LockNotHeld`.",
  };
  made.PreferEndMark = {
    name: 'Prefer', in: 'header', schema: { type: 'string' },
    description: '`end-mark`: append 32 bytes that show a 200 response to be whole. Only a zip file or a dump needs that, because it has no `Body-Length`.',
  };
  made.Prefer = {
    name: 'Prefer', in: 'header', schema: { type: 'string' },
    description: `\`wait=N\`: wait up to N seconds (at most ${tables.limits.waitSeconds}) for the operation to finish. `
      + 'If it ends as `refused`, a command responds with a 409 problem. A read does so only with `refusal-as-problem`. Other preferences are ignored.',
    example: 'wait=10',
  };
}

// Query parameters. Those whose values are no closed set of the tables have their schemas here.
const componentOf = name => ({ stage: 'PoolStage', state: 'PoolState' })[name] ?? name[0].toUpperCase() + name.slice(1);

function querySchema({ name, kind, values, max, maxCount, shared }) {
  const set = shared && { state: 'pool_state', result: 'row_result' }[name];
  if (set) return enumeration(set);
  if (maxCount > 0) return { type: 'array', maxItems: maxCount, items: { ...text(max), minLength: 1 } };
  return {
    text: { type: 'string' },
    flag: { type: 'boolean', default: false },
    choice: { type: 'string', enum: values },
    number: { type: 'integer', minimum: 1, maximum: max, ...(name === 'limit' && { default: tables.limits.pageDefault }) },
    uuid: { type: 'string', format: 'uuid' },
  }[kind];
}

// A shared parameter is a component. A feature's own is inline, described by its operation's `query` or by `queries`.
function queryParameter(command, fact) {
  const own = !fact.shared && prose.operations[command.name]?.query?.[fact.name] !== undefined;
  const description = own ? words('operations', command.name, 'query')[fact.name] : words('queries', fact.name);
  const made = { name: fact.name, in: 'query', description, schema: querySchema(fact) };
  if (!fact.shared) return made;
  components.parameters[componentOf(fact.name)] = made;
  return ref('parameters', componentOf(fact.name));
}

function pathParameter(name) {
  components.parameters[pascal(name)] ??= {
    name, in: 'path', required: true, description: words('parameters', name), schema: { type: 'string', format: 'uuid' },
  };
  return pascal(name);
}

const isDownload = command =>
  command.method === 'get' && (command.streamed || Boolean(command.contentType)) && !command.immutable && command.contentType !== 'text/event-stream';

function headersOf(command) {
  const names = [];
  if (command.idempotencyKey) names.push('IdempotencyKey');
  if (command.writes && command.conditional) names.push('IfMatch', 'IfNoneThere');
  if (command.method === 'get' && command.contentType !== 'text/event-stream') names.push('IfNoneMatch');
  if (command.sendsFile) names.push('Range', 'IfRange');
  if (isDownload(command)) names.push('PreferEndMark');
  if (command.fenceable) names.push('LockToken');
  if (awaitsOperation(command)) names.push('Prefer');
  return names;
}

function parameters(command) {
  const names = [...command.path.matchAll(/\{(\w+)\}/g)].map(([, name]) => pathParameter(name));
  const refs = list => list.map(name => ref('parameters', name));
  return [...refs(names), ...command.query.map(fact => queryParameter(command, fact)), ...refs(headersOf(command))];
}

// What is answered in lines is described by a line; a table by an example alone.
function content(command) {
  const [type] = (command.contentType ?? 'application/json').split(';');
  const schema = command.answer === null ? { type: 'string', ...(/sheet$|zip$|octet-stream$/.test(type) && { format: 'binary' }) } : structure(command.answer, false);
  // Generators drop a response whose media types they do not know, or decode it by the first one.
  const isKnown = type === 'application/json' || type.startsWith('text/');
  const bytes = { schema: { type: 'string', format: 'binary', description: `The body as bytes. Its \`Content-Type\` is \`${type}\`.` } };
  return { ...(!isKnown && { 'application/octet-stream': bytes }), [type]: { schema, example: words('operations', command.name, 'response') } };
}

function answerHeaders(command) {
  const headers = { 'X-Request-Id': ref('headers', 'RequestId'), 'Cache-Control': ref('headers', 'CacheControl') };
  if (command.conditional || !command.writes) headers.ETag = ref('headers', command.streamed ? 'ETagOfOnePiece' : 'ETag');
  if (command.method === 'get') headers['Read-Consistency'] = ref('headers', 'ReadConsistency');
  if (isDownload(command) || awaitsOperation(command)) headers['Preference-Applied'] = ref('headers', 'PreferenceApplied');
  if (isDownload(command)) headers['Body-Length'] = ref('headers', 'BodyLength');
  if (command.path.includes('/exports/')) Object.assign(headers, { 'As-Of': ref('headers', 'AsOf'), Withheld: ref('headers', 'Withheld') });
  if (command.contentType?.startsWith('text/html')) headers['Content-Disposition'] = { description: '`attachment`.', schema: { type: 'string' } };
  if (command.idempotencyKey) headers['Idempotency-Replayed'] = ref('headers', 'IdempotencyReplayed');
  if (command.path === operationPath && command.method === 'get') headers['Retry-After'] = ref('headers', 'AskAgain');
  return headers;
}

// 202, and with `Prefer: wait` the operation as it stands when the wait is over: 200 when it is settled.
function accepted(command) {
  const view = tables.commands.find(({ path, method }) => path === operationPath && method === 'get');
  if (view === undefined) {
    faults.push(`${command.name} begins an operation, and there is no ${operationPath}`);
    return {};
  }
  const headers = { ...answerHeaders(command), Location: ref('headers', 'Location'), 'Preference-Applied': ref('headers', 'PreferenceApplied') };
  const schemas = [...new Set([command.answer, view.answer])].map(type => structure(type, false));
  const example = words('operations', command.name, 'response');
  return {
    200: { description: 'The finished operation, if the client sent `Prefer: wait`.', headers, content: content(view) },
    202: {
      description: 'Accepted and running. The receipt, or with `Prefer: wait` the current state of the operation.',
      headers: { ...headers, 'Retry-After': ref('headers', 'AskAgain') },
      content: { 'application/json': { schema: schemas.length === 1 ? schemas[0] : { anyOf: schemas }, example } },
    },
  };
}

function download(command) {
  const header = description => ({ description, schema: { type: 'string' } });
  const headers = {
    ...answerHeaders(command), ETag: header("The file's SHA-256, in quotes."), 'Accept-Ranges': header('`bytes`.'),
    'Content-Disposition': header("`attachment`, with the file's name."),
  };
  const file = { schema: { type: 'string', format: 'binary' }, example: words('operations', command.name, 'response') };
  const content = { 'application/pdf': file, 'application/octet-stream': file };
  return {
    200: { description: 'The whole file.', headers, content },
    206: { description: 'The requested range.', headers: { ...headers, 'Content-Range': header('`bytes FIRST-LAST/SIZE`.') }, content },
    304: ref('responses', 'NotModified'),
  };
}

function success(command) {
  if (command.sendsFile) return download(command);
  if (command.beginsOperation) return accepted(command);
  const streamed = command.streamed ? ' It is made in pieces, and may take minutes.' : '';
  const responses = {
    200: {
      description: command.writes ? 'The receipt of the committed command.' : `The resource.${streamed}`,
      headers: answerHeaders(command),
      content: content(command),
    },
  };
  if (headersOf(command).includes('IfNoneMatch')) responses[304] = ref('responses', 'NotModified');
  if (awaitsOperation(command)) responses[304] = { description: 'Not modified.', headers: responses[200].headers };
  return responses;
}

// Bodies: JSON, or a file of references.
const fileTypes = ['text/csv', 'text/tab-separated-values', 'application/x-research-info-systems', 'application/octet-stream'];

const importBody = {
  schema: {
    type: 'string', format: 'binary',
    description: 'One line of JSON, a line feed, and the file. The line is an object with two optional members: `recipes`, up to 200 of `Recipe`, and `answers`, up to 5,000 of `FileAnswer`. It has at most 1 MiB, beside the limit of the file. Release 0.7.0 responds with 415.',
  },
};

function requestBody(command) {
  if (!command.references)
    return { required: tables.types[command.request].some(field => field.need !== 'optional'), content: { 'application/json': { schema: structure(command.request, true), example: words('operations', command.name, 'request') } } };
  const ownTypes = command.storesFile ? ['application/pdf', 'application/octet-stream'] : ['LoadProject', 'UploadOutsideFigure', 'UploadScriptFile'].includes(command.name) && ['application/octet-stream'];
  const file = { schema: { type: 'string', format: 'binary' } }; // a generated client would send a plain string as JSON
  const example = { ...file, example: words('operations', command.name, 'request') };
  const content = Object.fromEntries((ownTypes || fileTypes).map((type, i) => [type, i === 0 ? example : file]));
  if (command.takesImportLine) content['application/vnd.evidenced.import'] = importBody;
  return { required: true, content };
}

const size = bytes => (bytes % 1048576 === 0 ? `${bytes / 1048576} MiB` : `${bytes / 1024} KiB`);

function operation(command) {
  const tag = words('operations', command.name, 'tag');
  if (prose.tags[tag] === undefined) faults.push(`there is no tag ${tag}`);
  const sentences = [words('operations', command.name, 'description')];
  const needs = words('capabilities', command.needs);
  const hasBody = command.request !== null || command.references;
  const limit = !hasBody || command.storesFile ? '' : `The body has at most ${size(command.bodyLimitBytes)}.`;
  if (needs !== '' || limit !== '') sentences.push([needs, limit].filter(Boolean).join(' '));
  const made = {
    operationId: camel(command.name),
    tags: [tag],
    summary: words('operations', command.name, 'summary'),
    description: sentences.join('\n\n'),
    parameters: parameters(command),
  };
  if (command.anonymous) made.security = [];
  if (hasBody) made.requestBody = requestBody(command);
  made.responses = { ...success(command), ...refusals(command) };
  made['x-command'] = command.name;
  if (core.includes(command.name)) made['x-core'] = true;
  made['x-capability'] = command.needs;
  if (hasBody) made['x-max-bytes'] = command.bodyLimitBytes;
  made['x-outcomes'] = command.outcomes;
  if (awaitsOperation(command)) made['x-refusals'] = operationRefusals;
  return made;
}

function paths() {
  const made = {};
  for (const name of core) {
    const command = tables.commands.find(one => one.name === name);
    if (command === undefined) faults.push(`there is no core command ${name}`);
    else made[command.path] = {};
  }
  for (const command of tables.commands) (made[command.path] ??= {})[command.method] = operation(command);
  sharedResponse('Unready', ['StoreUnavailable', 'Draining', 'ClockDrift']);
  for (const [path, item] of Object.entries(prose.pages)) made[path] = item;
  return made;
}

function commonComponents() {
  const { schemas, responses, headers, securitySchemes } = components;
  schemas.AnswerValue = answerValue();
  schemas.ErrorCode = errorCodes();
  schemas.RefusalReason = { type: 'string', description: 'The rule that refused the request.', enum: tables.reasons };
  headers.RequestId = { description: "The request's id in the operator's log: the trace id of a valid `traceparent`, otherwise a random one.", schema: { type: 'string' } };
  headers.ETag = { description: 'For `If-None-Match` and, where supported, `If-Match`.', schema: { type: 'string' } };
  headers.ETagOfOnePiece = { description: 'For `If-None-Match`. A large response may have none.', schema: { type: 'string' } };
  headers.ReadConsistency = { description: 'How fresh the response is: `authoritative`, `projection`, `hint`, `cut` or `unsealed-cut`. See `docs/api/exports.md#as-of-exports`.', schema: { type: 'string' } };
  headers.Withheld = { description: 'What blinding leaves out of the file: `blindedVotes`, `blindedAnswers` or both, with a comma. Absent if nothing.', schema: { type: 'string' } };
  headers.BodyLength = { description: 'The size of the body before any compression. Discard a body of another size. A large zip file or dump has none.', schema: { type: 'integer', minimum: 0 } };
  headers.AsOf = { description: 'The time that the export shows.', schema: { type: 'string', format: 'date-time' } };
  headers.CacheControl = { description: '`no-store`, or `private, immutable` for what never changes.', schema: { type: 'string' } };
  headers.IdempotencyReplayed = { description: '`true` when this is the stored response of an earlier request.', schema: { type: 'string', const: 'true' } };
  headers.RetryAfter = { description: 'Seconds to wait. Present when `retryable` is true.', schema: { type: 'integer', minimum: 1 } };
  headers.AskAgain = { description: 'Seconds until the next poll. Present while the operation runs.', schema: { type: 'integer', minimum: 1 } };
  headers.Location = { description: 'The URL of the operation.', schema: { type: 'string' } };
  headers.PreferenceApplied = { description: 'The applied `wait=N`, `refusal-as-problem` or `end-mark`, if the client sent it in `Prefer`.', schema: { type: 'string' } };
  headers.WwwAuthenticate = { description: 'What is wrong with the token.', schema: { type: 'string' } };
  headers.Allow = { description: 'The methods the path takes.', schema: { type: 'string' } };
  responses.NotModified = { description: 'Not modified.', headers: { ETag: ref('headers', 'ETag'), 'X-Request-Id': ref('headers', 'RequestId') } };
  securitySchemes.token = {
    type: 'http', scheme: 'bearer', bearerFormat: 'JWT',
    description: 'A signed token of the configured issuer and audience. The scope `evidenced:create-project` lets its holder create projects.',
  };
}

// A type that may be null wherever it stands needs no schema without null; what nobody takes or sends is not described.
function prune(made) {
  const text = JSON.stringify(made);
  const isUsed = (section, name) => text.includes(`"#/components/${section}/${name}"`);
  for (const name of Object.keys(made.components.schemas))
    if ((`${name}OrNull` in made.components.schemas || made.components.schemas[name].enum) && !isUsed('schemas', name)) delete made.components.schemas[name];
  for (const section of ['parameters', 'headers'])
    for (const name of Object.keys(made.components[section])) if (!isUsed(section, name)) delete made.components[section][name];
  return made;
}

const sorted = object => Object.fromEntries(Object.entries(object).sort(([a], [b]) => (a < b ? -1 : 1)));

// The tags of the core commands come first. The last tag has no operations: it explains the outcomes.
function tags() {
  const names = new Set([...core.map(name => words('operations', name, 'tag')), ...Object.keys(prose.tags).sort()]);
  const explain = ({ name, status, retryable }) => [
    `### ${name}`, `${status}${retryable ? ', retryable' : ''}. ${words('outcomes', name, 'means')}`,
    words('outcomes', name, 'when'), words('outcomes', name, 'do'),
  ].join('\n\n');
  return [
    ...[...names].map(name => ({ name, description: words('tags', name) })),
    { name: 'Outcomes', description: tables.outcomes.map(explain).sort().join('\n\n') },
  ];
}

function document() {
  commonComponents();
  headerParameters();
  const made = {
    openapi: '3.1.0',
    info: {
      title: words('title'), version: tables.version, summary: words('summary'), description: words('description'),
      license: { name: 'Apache-2.0', url: 'https://www.apache.org/licenses/LICENSE-2.0' },
    },
    servers: [{ url: 'http://127.0.0.1:8080', description: 'The default address.' }],
    security: [{ token: [] }],
    tags: tags(),
    paths: paths(),
  };
  Object.assign(components.schemas, prose.schemas);
  made.components = Object.fromEntries(Object.entries(components).map(([name, section]) => [name, sorted(section)]));
  return prune(made);
}

// 3.0 has no null type, no const, no list of examples, and nothing beside a $ref. `named`: the keys are members' names.
function older(node, named = false) {
  if (Array.isArray(node)) return node.map(child => older(child));
  if (node === null || typeof node !== 'object') return node;
  if (named) return Object.fromEntries(Object.entries(node).map(([name, child]) => [name, older(child)]));
  const { const: only, examples, type, $ref, ...rest } = node;
  const made = {};
  if ($ref !== undefined && Object.keys(rest).length === 0) return { $ref };
  if ($ref !== undefined) made.allOf = [{ $ref }];
  const types = [type].flat().filter(name => name !== 'null' && name !== undefined);
  const nullable = Array.isArray(type) && type.includes('null') ? { nullable: true } : {};
  if (types.length === 1) Object.assign(made, { type: types[0] }, nullable);
  if (types.length > 1) made.anyOf = types.map(name => ({ type: name, ...nullable }));
  for (const [key, child] of Object.entries(rest)) made[key] = key === 'example' ? child : older(child, key === 'properties');
  if (only !== undefined) made.enum = [only];
  if (Array.isArray(examples)) made.example = examples[0];
  else if (examples !== undefined) made.examples = examples;
  return made;
}

function olderDocument(document) {
  const made = { ...older(document), openapi: '3.0.3' };
  delete made.info.summary;
  return made;
}

// Pages.

function givenBy(name) {
  const commands = tables.commands.filter(command => command.outcomes.includes(name)).map(command => `\`${command.name}\``);
  if (tables.edge.includes(name)) return 'Any route can return this outcome.';
  if (commands.length === tables.commands.length) return 'Any route can return this outcome.';
  const asRefusal = 'As the refusal of an operation, it is returned to a command that awaits it with `Prefer: wait`.';
  const sources = [commands.length > 0 && `Returned by ${commands.join(', ')}.`, operationRefusals.includes(name) && asRefusal];
  return sources.filter(Boolean).join('\n\n') || words('outcomes', name, 'unsent');
}

const plain = schema => (schema.$ref ? schema.$ref.split('/').pop() : [schema.type].flat().join(' or '));

function page(outcome) {
  const own = prose.outcomes[outcome.name] ?? {};
  const members = Object.entries(ownMembers(outcome)).map(([name, schema]) => {
    const about = schema.description ?? (name === 'reason' ? 'The rule that refused the request.' : '');
    return `| \`${name}\` | ${plain(schema)}${own.required?.includes(name) ? '' : ', optional'} | ${about} |`;
  });
  const retry = outcome.retryable ? `retryable after ${outcome.retrySeconds} s (\`Retry-After\`)` : 'not retryable';
  const parts = [
    `# ${outcome.name}: ${outcome.title}`,
    `${(statusesOf[outcome.name] ?? [outcome.status]).join(' or ')} · ${retry} · \`urn:evidenced:problem:${outcome.kebab}\``,
    words('outcomes', outcome.name, 'means'),
    '## When', words('outcomes', outcome.name, 'when'), givenBy(outcome.name),
    '## What to do', words('outcomes', outcome.name, 'do'),
    '## The body',
  ];
  if (members.length > 0) parts.push(['| member | type | meaning |', '|---|---|---|', ...members].join('\n'));
  parts.push(`\`\`\`json\n${JSON.stringify(problemExample(outcome), null, 2)}\n\`\`\``);
  return `${parts.join('\n\n')}\n`;
}

// Words without a fact, and codes that are written in the commands and not here.

function checkWords() {
  const check = (path, node, depth) => {
    if (depth === 0 || typeof node !== 'object' || node === null || Array.isArray(node)) {
      if (!used.has(path.join('\u0000'))) faults.push(`the API text has ${path.join('.')}, which is nowhere`);
      return;
    }
    for (const [key, child] of Object.entries(node)) check([...path, key], child, depth - 1);
  };
  for (const [section, depth] of [['members', 1], ['enums', 1], ['capabilities', 1], ['parameters', 1], ['queries', 1], ['tags', 1], ['operations', 2]])
    check([section], prose[section], depth);
  for (const [type, entry] of Object.entries(prose.types))
    for (const key of ['members', 'names']) if (entry[key] !== undefined) check(['types', type, key], entry[key], 1);
  for (const type of Object.keys(prose.types)) if (tables.types[type] === undefined) faults.push(`there is no type ${type}`);
  for (const name of Object.keys(prose.outcomes)) if (outcomeOf[name] === undefined) faults.push(`there is no outcome ${name}`);
}

function coreDocument(whole) {
  const { description, also } = words('coreDescription');
  for (const name of also) if (!tables.commands.some(command => command.name === name)) faults.push(`there is no command ${name}`);
  const made = subset(whole, [...core, ...also]);
  made.info.description = `${description}\n${made.info.description}`;
  return made;
}

const served = exact => `${JSON.stringify(withByteBodies(withStandIns(olderDocument(prune(openResponses(exact))))), null, 1)}\n`;

const described = document();
const coreDescribed = coreDocument(described);
const pages = tables.outcomes.map(outcome => [outcome.kebab, page(outcome)]);
const labels = tables.commands.filter(({ name, writes }) => writes && prose.operations[name]?.audit !== undefined)
  .map(({ name }) => [name, words('operations', name, 'audit')]);
checkWords();
if (faults.length > 0) {
  for (const fault of new Set(faults)) console.error(`api: ${fault}`);
  process.exit(1);
}
const banner = '# Made by api/generate.mjs from the tables of the service and api/prose.yaml. Do not edit: run `make api`.\n'
  + '# Its enums list exactly the values of this version. Generate clients from openapi.json, where they are open.\n';
mkdirSync(join(out, 'problems'), { recursive: true });
writeFileSync(join(out, 'openapi.yaml'), banner + yaml.stringify(described, { lineWidth: 120, blockQuote: 'literal', aliasDuplicateObjects: false }));
writeFileSync(join(out, 'openapi-3.0.json'), `${JSON.stringify(olderDocument(described), null, 2)}\n`);
writeFileSync(join(out, 'openapi.json'), served(described));
writeFileSync(join(out, 'openapi-core.json'), served(coreDescribed));
for (const [kebab, body] of pages) writeFileSync(join(out, 'problems', `${kebab}.md`), body);
writeFileSync(join(out, 'routes.def'), routeTable(tables.commands));
writeFileSync(join(out, 'audit-labels.ts'), auditLabels(labels));
