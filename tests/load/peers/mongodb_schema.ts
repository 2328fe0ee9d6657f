// The MongoDB peer's documents, by collection. They are the rows of schema.sql, and only _id is indexed.
import type { Collection, MongoClient, UUID } from 'mongodb';

export const DATABASE = 'peer';

/** Who made a version or a revision, and when. */
export interface Provenance {
  session: number;
  version: number;
  command: UUID;
  author: number;
  madeAt: Date;
}

export interface Schema {
  member: { _id: string; role: string };
  formHead: { _id: number; version: number; questions: number; digest: string };
  stageHead: { _id: string; formVersion: number; state: string };
  study: { _id: number; project: number; version: number; summary: { title: string; questions: object } };
  sessionHead: {
    _id: number;
    project: number;
    study: number;
    stage: number;
    user: number;
    version: number;
    state: string;
    pinMap: string;
    updatedAt: Date;
  };
  answerHead: { _id: string; question: number; version: number; revision: UUID; answer: object };
  answerRevision: Provenance & { _id: UUID; question: number; previous: UUID | null; answer: object };
  sessionVersion: Provenance & { _id: string; changes: { q: number; to: UUID; from: UUID | null }[] };
  pinMap: { _id: string; pins: Record<string, string> };
  command: { _id: string; madeAt: Date; receipt: object };
}

/** An _id of two parts, such as a session and a question. */
export const within = (parent: number, child: number | string): string => `${parent}:${child}`;

export type Collections = { [Name in keyof Schema]: Collection<Schema[Name]> };

export function collectionsOf(client: MongoClient): Collections {
  const database = client.db(DATABASE);
  return {
    member: database.collection('member'),
    formHead: database.collection('formHead'),
    stageHead: database.collection('stageHead'),
    study: database.collection('study'),
    sessionHead: database.collection('sessionHead'),
    answerHead: database.collection('answerHead'),
    answerRevision: database.collection('answerRevision'),
    sessionVersion: database.collection('sessionVersion'),
    pinMap: database.collection('pinMap'),
    command: database.collection('command'),
  };
}
