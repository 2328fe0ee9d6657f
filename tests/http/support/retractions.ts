// Files in the layout of the Retraction Watch database.
import type { Reply } from './caller.js';
import { asOperator } from './caller.js';
import type { Daemon } from './daemon.js';
import type { Review } from './review.js';
import { body } from './screening.js';

export type Listed = Partial<Record<'doi' | 'pmid' | 'nature' | 'date' | 'title' | 'published' | 'reason', string>>;

function rowOf(notice: Listed, at: number): string {
  const { doi = 'unavailable', pmid = '0', nature = 'Retraction', date = '7/12/2023' } = notice;
  const { title = 'A title, with a comma', published = '', reason = '' } = notice;
  return `${at + 1},"${title}",Cough,Anna Lund;Bo Moe,${published},${reason},${date} 0:00,,${doi},${pmid},${nature},No\n`;
}

export const retractionFile = (notices: Listed[]): string =>
  'Record ID,Title,Journal,Author,OriginalPaperDate,Reason,RetractionDate,RetractionDOI,OriginalPaperDOI,' +
  `OriginalPaperPubMedID,RetractionNature,Paywalled\n${notices.map(rowOf).join('')}`;

export const loadRetractions = (daemon: Daemon, text: string, query = ''): Promise<Reply> =>
  asOperator(daemon, 'PUT', `/v1/server/retractions${query}`, Buffer.from(text));

export async function markRetracted({ admin, path }: Review, study: string): Promise<void> {
  const { metadataVersion } = await body(admin.get(`${path}/studies/${study}`));
  await body(
    admin.post(`${path}/studies/${study}/correction`, { metadataVersion, set: { retraction: 'By the journal' } }),
  );
}
