// The temporary MongoDB that evidenced and the Node peer share, and the peer's data on it.
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { MongoClient, UUID, type Document } from 'mongodb';
import { collectionsOf, DATABASE, within, type Collections, type Schema } from './mongodb_schema.js';
import { PROJECT, questionKey, STAGE } from './save.js';

/** Enough that ten clients, who take them in turn, do not conflict. More would only take longer to seed. */
export const SEEDED_STUDIES = 50;
const REVIEWERS = 50;
const QUESTIONS = 200;

export interface MongoDB {
  uri: string;
  /** The server's CPU time so far. */
  cpuUs(): Promise<number>;
  /** Creates the peer's database. Each study has two sessions, but the first has one for every reviewer. */
  seed(): Promise<void>;
  countSaves(): Promise<number>;
  /** Throws unless each of the peer's Saves was stored whole and once. */
  check(): Promise<void>;
  dropDatabases(): Promise<void>;
  stop(): Promise<void>;
}

const hex = (digits: number): string => randomBytes(digits / 2).toString('hex');
const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);
const perQuestion = <T>(make: () => T): Record<string, T> =>
  Object.fromEntries(upTo(QUESTIONS).map((question) => [questionKey(question), make()]));

/** A session's id is study * 100 + reviewer, as in schema.sql. It has answered every question once. */
async function seedStudy(stored: Collections, study: number): Promise<void> {
  const summary = { title: `Study ${study}`, questions: perQuestion(() => ({ s: 'open', r: hex(8) })) };
  const sessions = upTo(study === 1 ? REVIEWERS : 2).map((user): Schema['sessionHead'] => {
    const _id = study * 100 + user;
    return {
      _id,
      project: PROJECT,
      study,
      stage: STAGE,
      user,
      version: 1,
      state: 'open',
      pinMap: within(_id, 1),
      updatedAt: new Date(),
    };
  });
  const heads = sessions.flatMap(({ _id }) =>
    upTo(QUESTIONS).map((question) => ({
      _id: within(_id, question),
      question,
      version: 1,
      revision: new UUID(),
      answer: { value: hex(16) },
    })),
  );
  await Promise.all([
    stored.study.insertOne({ _id: study, project: PROJECT, version: 1, summary }),
    stored.sessionHead.insertMany(sessions),
    stored.pinMap.insertMany(sessions.map(({ pinMap }) => ({ _id: pinMap, pins: perQuestion(() => hex(8)) }))),
    stored.answerHead.insertMany(heads),
  ]);
}

async function seed(client: MongoClient): Promise<void> {
  const stored = collectionsOf(client);
  await Promise.all(Object.keys(stored).map((name) => client.db(DATABASE).createCollection(name)));
  await stored.member.insertMany(upTo(REVIEWERS).map((user) => ({ _id: within(PROJECT, user), role: 'reviewer' })));
  await stored.formHead.insertOne({ _id: PROJECT, version: 1, questions: QUESTIONS, digest: hex(32) });
  await stored.stageHead.insertOne({ _id: within(PROJECT, STAGE), formVersion: 1, state: 'open' });
  for (const study of upTo(SEEDED_STUDIES)) await seedStudy(stored, study);
}

/** The rules of check.sql. */
async function check(stored: Collections): Promise<void> {
  const sum = async (name: keyof Schema, $sum: Document | number): Promise<number> =>
    (await stored[name].aggregate<{ sum: number }>([{ $group: { _id: null, sum: { $sum } } }]).next())?.sum ?? 0;
  const saves = await sum('command', 1);
  const wrongHeads = stored.answerHead.aggregate([
    { $match: { version: { $gt: 1 } } },
    { $lookup: { from: 'answerRevision', localField: 'revision', foreignField: '_id', as: 'revisions' } },
    { $match: { $expr: { $ne: ['$answer', { $first: '$revisions.answer' }] } } },
  ]);
  const rules = {
    'study versions': saves === (await sum('study', { $subtract: ['$version', 1] })),
    'session versions': saves === (await sum('sessionHead', { $subtract: ['$version', 1] })),
    'version documents': saves === (await sum('sessionVersion', 1)),
    'pin maps': saves === (await sum('pinMap', 1)) - (await sum('sessionHead', 1)),
    revisions: (await sum('sessionVersion', { $size: '$changes' })) === (await sum('answerRevision', 1)),
    heads: !(await wrongHeads.hasNext()),
  };
  const broken = Object.entries(rules).flatMap(([name, holds]) => (holds ? [] : [name]));
  if (broken.length > 0) throw new Error(`the peer's documents do not add up: ${broken.join(', ')}`);
}

async function dropDatabases(client: MongoClient): Promise<void> {
  const { databases } = await client.db().admin().listDatabases({ nameOnly: true });
  for (const { name } of databases)
    if (name === DATABASE || name.startsWith('evidenced_test_')) await client.db(name).dropDatabase();
}

async function uriIn(output: NodeJS.ReadableStream): Promise<string | undefined> {
  for await (const line of createInterface(output)) {
    if (line.startsWith('mongodb://')) return line;
    console.log(line);
  }
  return undefined;
}

/**
 * Starts a new server with its data below `parent`. `withMongoDB` is the command tests/support/with-mongodb. The server
 * runs until that command's input closes, so it ends with this process. Undefined if MongoDB is not available.
 */
export async function startMongoDB([program = '', ...options]: string[], parent: string): Promise<MongoDB | undefined> {
  const child = spawn(program, [...options, 'sh', '-c', 'echo "$MONGODB_URI" && exec cat'], {
    env: { ...process.env, MONGODB_URI: '', TMPDIR: parent },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const exit = once(child, 'exit');
  const uri = await uriIn(child.stdout);
  if (uri === undefined) {
    if ((await exit)[0] !== 0) throw new Error('MongoDB did not start');
    return undefined;
  }
  const client = new MongoClient(uri);
  return {
    uri,
    async cpuUs() {
      const status = await client.db().admin().serverStatus();
      return status.extra_info.user_time_us + status.extra_info.system_time_us;
    },
    seed: () => seed(client),
    countSaves: () => collectionsOf(client).command.countDocuments(),
    check: () => check(collectionsOf(client)),
    dropDatabases: () => dropDatabases(client),
    async stop() {
      await client.close();
      child.stdin.end();
      await exit;
    },
  };
}
