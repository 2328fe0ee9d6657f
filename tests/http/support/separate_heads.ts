// Stores answers' heads in a MongoDB database as release 0.5.0 did: a record each, and no pages.
import { runCommand } from './mongodb.js';

type Binary = { $binary: { base64: string; subType: string } };
type Page = { projectId: Binary; studyId: Binary; authorId: Binary; stamp: number; heads: Binary };
type Revision = { headId: Binary; questionId: string; digest: Binary };

const entryBytes = 72;
const bytesOf = ({ $binary }: Binary) => Buffer.from($binary.base64, 'base64');
const binary = (bytes: Buffer, subType: string): Binary => ({ $binary: { base64: bytes.toString('base64'), subType } });

/** For a database with few answers, each with one revision and no path. Nobody may save meanwhile. */
export async function separateHeads(uri: string, database: string): Promise<number> {
  const all = async <T>(find: string) =>
    (await runCommand<{ cursor: { firstBatch: T[] } }>(uri, { find, batchSize: 1000 }, database)).cursor.firstBatch;
  const revisions = (await all<{ revisions: Revision[] }>('revisionPack')).flatMap((pack) => pack.revisions);
  const documents = (await all<Page>('headPage')).flatMap((page) => {
    const entries = bytesOf(page.heads);
    return Array.from({ length: entries.length / entryBytes }, (_, at) => {
      const idAt = (field: number) => entries.subarray(at * entryBytes + field * 16, at * entryBytes + field * 16 + 16);
      const revision = revisions.find(({ headId }) => bytesOf(headId).equals(idAt(0)))!;
      return {
        _id: binary(Buffer.concat([bytesOf(page.projectId), idAt(0)]), '00'),
        projectId: page.projectId,
        id: revision.headId,
        project: page.projectId,
        version: { $numberLong: '1' },
        stamp: { $numberLong: String(BigInt(page.stamp) + 1024n) }, // JSON may have rounded it down
        studyId: page.studyId,
        scope: 'author',
        authorId: page.authorId,
        questionId: revision.questionId,
        currentRevisionId: binary(idAt(1), '04'),
        revisionSeq: { $numberLong: '1' },
        digest: revision.digest,
        packId: binary(idAt(2), '04'),
      };
    });
  });
  const writeConcern = { w: 'majority' };
  await runCommand(uri, { insert: 'annotationHead', documents, writeConcern }, database);
  await runCommand(uri, { delete: 'headPage', deletes: [{ q: {}, limit: 0 }], writeConcern }, database);
  return documents.length;
}
