// Files in the layout of the Retraction Watch database.
import type { Reply } from './caller.js';
import { asOperator } from './caller.js';
import type { Daemon } from './daemon.js';

export type Listed = { doi?: string; pmid?: string; nature?: string; date?: string };

export const retractionFile = (notices: Listed[]): string =>
  'Record ID,Title,RetractionDate,RetractionDOI,OriginalPaperDOI,OriginalPaperPubMedID,RetractionNature,Paywalled\n' +
  notices
    .map(
      ({ doi = 'unavailable', pmid = '0', nature = 'Retraction', date = '7/12/2023' }, at) =>
        `${at + 1},"A title, with a comma",${date} 0:00,,${doi},${pmid},${nature},No\n`,
    )
    .join('');

export const loadRetractions = (daemon: Daemon, text: string, query = ''): Promise<Reply> =>
  asOperator(daemon, 'PUT', `/v1/server/retractions${query}`, Buffer.from(text));
