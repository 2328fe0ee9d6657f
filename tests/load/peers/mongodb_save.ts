// One Save as a MongoDB transaction on a snapshot, with a majority commit. It reads 17 documents and writes 25.
//
// plain: a find for each read and a bulk write for each collection, which is 16 round trips.
// tuned: one aggregate and one bulkWrite (MongoDB 8.0), which is 3. Saves on one study take turns within a process.
import { setTimeout } from 'node:timers/promises';
import {
  MongoClient,
  MongoError,
  UUID,
  type AnyBulkWriteOperation,
  type AnyClientBulkWriteModel,
  type ClientSession,
  type Document,
  type TransactionOptions,
} from 'mongodb';
import { collectionsOf, DATABASE, within, type Collections, type Provenance, type Schema } from './mongodb_schema.js';
import { PROJECT, questionKey, receiptOf, refusal, STAGE, type Save, type Saver } from './save.js';

const TRANSACTION: TransactionOptions = {
  readConcern: { level: 'snapshot' },
  readPreference: 'primary',
  writeConcern: { w: 'majority', journal: true },
  maxCommitTimeMS: 5000,
};
const DUPLICATE_KEY = 11000;
const MAX_ATTEMPTS = 20;
const MAX_COMMITS = 3;

/** A document's version is no longer the one that was read. */
class Conflict extends Error {}

type ReadAlone = 'command' | 'study' | 'member' | 'formHead' | 'stageHead' | 'sessionHead' | 'pinMap';
type Reads = { [Name in ReadAlone]?: Schema[Name] | null } & {
  heads?: Pick<Schema['answerHead'], 'question' | 'revision'>[];
};

type Write =
  | { name: 'insertOne'; document: Document }
  | { name: 'updateOne'; filter: Document; update: Document; upsert: boolean };
type Writes = { [Name in keyof Schema]?: Write[] };

/** How a Save talks to the server. */
interface Protocol {
  read(session: ClientSession, request: Save): Promise<Reads>;
  write(session: ClientSession, writes: Writes): Promise<void>;
}

const filtersOf = ({ commandId, studyId, sessionId, userId, answers }: Save) => ({
  command: { _id: within(PROJECT, commandId) },
  study: { _id: studyId },
  member: { _id: within(PROJECT, userId) },
  formHead: { _id: PROJECT },
  stageHead: { _id: within(PROJECT, STAGE) },
  sessionHead: { _id: sessionId },
  heads: { _id: { $in: answers.map(({ question }) => within(sessionId, question)) } },
});
const HEAD_FIELDS = { question: 1, revision: 1 };

function expectWritten(
  result: { insertedCount: number; matchedCount: number; upsertedCount: number },
  count: number,
): void {
  if (result.insertedCount + result.matchedCount + result.upsertedCount !== count) throw new Conflict();
}

/** The calls of one transaction cannot overlap. */
async function readEach(stored: Collections, session: ClientSession, request: Save): Promise<Reads> {
  const filters = filtersOf(request);
  const command = await stored.command.findOne(filters.command, { session });
  if (command) return { command };
  const study = await stored.study.findOne(filters.study, { session });
  const member = await stored.member.findOne(filters.member, { session });
  const formHead = await stored.formHead.findOne(filters.formHead, { session });
  const stageHead = await stored.stageHead.findOne(filters.stageHead, { session });
  const sessionHead = await stored.sessionHead.findOne(filters.sessionHead, { session });
  const heads = await stored.answerHead.find(filters.heads, { session, projection: HEAD_FIELDS }).toArray();
  const pinMap = sessionHead && (await stored.pinMap.findOne({ _id: sessionHead.pinMap }, { session }));
  return { study, member, formHead, stageHead, sessionHead, heads, pinMap };
}

async function writeEach(client: MongoClient, session: ClientSession, writes: Writes): Promise<void> {
  const database = client.db(DATABASE);
  for (const [collection, list] of Object.entries(writes)) {
    const operations = list.map((write): AnyBulkWriteOperation =>
      write.name === 'insertOne' ? { insertOne: write } : { updateOne: write },
    );
    expectWritten(await database.collection(collection).bulkWrite(operations, { session }), list.length);
  }
}

async function readAtOnce(stored: Collections, session: ClientSession, request: Save): Promise<Reads> {
  const { study, heads, ...others } = filtersOf(request);
  const pipeline = [
    { $match: study },
    { $replaceWith: { study: ['$$ROOT'] } },
    ...Object.entries(others).map(([from, $match]) => ({ $lookup: { from, pipeline: [{ $match }], as: from } })),
    { $lookup: { from: 'answerHead', pipeline: [{ $match: heads }, { $project: HEAD_FIELDS }], as: 'heads' } },
    { $lookup: { from: 'pinMap', localField: 'sessionHead.pinMap', foreignField: '_id', as: 'pinMap' } },
  ];
  const found = await stored.study.aggregate<Record<string, Document[]>>(pipeline, { session }).next();
  return Object.fromEntries(
    Object.entries(found ?? {}).map(([name, list]) => [name, name === 'heads' ? list : list[0]]),
  );
}

async function writeAtOnce(client: MongoClient, session: ClientSession, writes: Writes): Promise<void> {
  const models = Object.entries(writes).flatMap(([collection, list]) =>
    list.map((write): AnyClientBulkWriteModel<Document> => ({ namespace: `${DATABASE}.${collection}`, ...write })),
  );
  expectWritten(await client.bulkWrite(models, { session }), models.length);
}

/** Throws the refusal, or returns what the Save builds on. */
function admit({ study, member, formHead, stageHead, sessionHead, heads = [], pinMap }: Reads, request: Save) {
  if (study?.project !== PROJECT) throw refusal(404, 'no such study');
  if (!member || !pinMap || sessionHead?.study !== request.studyId || sessionHead.user !== request.userId)
    throw refusal(403, 'forbidden');
  if (stageHead?.state !== 'open' || sessionHead.state !== 'open') throw refusal(409, 'closed');
  if (formHead?.version !== request.formVersion || stageHead.formVersion !== request.formVersion)
    throw refusal(409, 'outdated form');
  if (request.answers.some(({ question }) => question > formHead.questions)) throw refusal(400, 'no such question');
  return { study, sessionHead, heads, pins: pinMap.pins };
}

const insert = <Name extends keyof Schema>(document: Schema[Name]): Write => ({ name: 'insertOne', document });
const set = (filter: Document, $set: Document, upsert = false): Write => ({
  name: 'updateOne',
  filter,
  update: { $set },
  upsert,
});

/** The study is written first, so that a conflict costs one write. Updates send only what changes. */
function derive(
  { study, sessionHead, heads, pins }: ReturnType<typeof admit>,
  request: Save,
): { receipt: object; writes: Writes } {
  const { commandId, sessionId, userId, answers } = request;
  const previous = new Map(heads.map((head) => [head.question, head.revision]));
  const now = new Date();
  const version = sessionHead.version + 1;
  const versionId = within(sessionId, version);
  const made: Provenance = { session: sessionId, version, command: new UUID(commandId), author: userId, madeAt: now };
  const revisions = answers.map(({ question, answer }) => ({
    _id: new UUID(),
    ...made,
    question,
    previous: previous.get(question) ?? null,
    answer,
  }));
  const studyChanges: Document = { version: study.version + 1 };
  for (const { _id, question } of revisions) {
    const pin = _id.toString('hex').slice(0, 8);
    studyChanges[`summary.questions.${questionKey(question)}`] = { s: 'open', r: pin };
    pins[questionKey(question)] = pin;
  }
  const receipt = receiptOf(request, {
    version,
    studyVersion: study.version + 1,
    savedAt: now,
    answers: revisions.map(({ _id, question }) => ({ question, revision: _id.toHexString() })),
  });
  const changes = revisions.map((revision) => ({ q: revision.question, to: revision._id, from: revision.previous }));
  const writes = {
    study: [set({ _id: study._id, version: study.version }, studyChanges)],
    command: [insert<'command'>({ _id: within(PROJECT, commandId), madeAt: now, receipt })],
    sessionVersion: [insert<'sessionVersion'>({ _id: versionId, ...made, changes })],
    pinMap: [insert<'pinMap'>({ _id: versionId, pins })],
    answerRevision: revisions.map(insert<'answerRevision'>),
    answerHead: revisions.map(({ _id, question, answer }) =>
      set({ _id: within(sessionId, question) }, { question, version, revision: _id, answer }, true),
    ),
    sessionHead: [
      set({ _id: sessionId, version: sessionHead.version }, { version, pinMap: versionId, updatedAt: now }),
    ],
  };
  return { receipt, writes };
}

const hasLabel = (error: unknown, label: string): boolean => error instanceof MongoError && error.hasErrorLabel(label);

async function commit(session: ClientSession): Promise<void> {
  for (let count = 1; count <= MAX_COMMITS; count++) {
    try {
      return await session.commitTransaction();
    } catch (error) {
      if (!hasLabel(error, 'UnknownTransactionCommitResult')) throw error;
    }
  }
  throw refusal(503, 'outcome unknown');
}

async function attempt(protocol: Protocol, session: ClientSession, request: Save): Promise<object> {
  session.startTransaction(TRANSACTION);
  const reads = await protocol.read(session, request);
  if (reads.command) {
    await commit(session); // a receipt is repeated only once a majority has it
    return reads.command.receipt;
  }
  const { receipt, writes } = derive(admit(reads, request), request);
  await protocol.write(session, writes);
  await commit(session);
  return receipt;
}

function isConflict(error: unknown): boolean {
  if (!(error instanceof MongoError)) return error instanceof Conflict;
  return (
    error.code === DUPLICATE_KEY || [error, error.cause].some((each) => hasLabel(each, 'TransientTransactionError'))
  );
}

async function saveWithRetries(client: MongoClient, protocol: Protocol, request: Save): Promise<object> {
  await using session = client.startSession();
  for (let count = 1; count <= MAX_ATTEMPTS; count++) {
    try {
      return await attempt(protocol, session, request);
    } catch (error) {
      if (session.inTransaction()) await session.abortTransaction();
      if (!isConflict(error)) throw error;
      await setTimeout(Math.random() * Math.min(500, 5 * 2 ** count));
    }
  }
  throw refusal(409, 'too busy');
}

/** MONGODB_URI names the server. */
function saverOf(read: typeof readEach, write: typeof writeEach): Saver {
  const client = new MongoClient(process.env.MONGODB_URI!, { maxPoolSize: 10 });
  const protocol = { read: read.bind(null, collectionsOf(client)), write: write.bind(null, client) };
  return (request) => saveWithRetries(client, protocol, request);
}

export const plainSaver = (): Saver => saverOf(readEach, writeEach);

export function tunedSaver(): Saver {
  const save = saverOf(readAtOnce, writeAtOnce);
  const lastOfStudy = new Map<number, Promise<unknown>>();
  return (request) => {
    const work = () => save(request);
    const receipt = (lastOfStudy.get(request.studyId) ?? Promise.resolve()).then(work, work);
    lastOfStudy.set(request.studyId, receipt);
    return receipt.finally(() => {
      if (lastOfStudy.get(request.studyId) === receipt) lastOfStudy.delete(request.studyId);
    });
  };
}
