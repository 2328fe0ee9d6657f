// From a generated RevMan 5 file to the first plot of its project.
import assert from 'node:assert/strict';
import type { Daemon } from '../../http/support/daemon.js';
import { Client } from './client.js';

const STUDIES_PER_ANALYSIS = 20;
const BIAS_DOMAINS = 7;
const PROSE = 'Adults were randomised in blocks, and followed for a year. '.repeat(4);

const times = (count: number, item: (index: number) => string) =>
  Array.from({ length: count }, (_, i) => item(i)).join('\n');

const study = (i: number) => `<STUDY ID="S${i}" NAME="Author${i} 2010" YEAR="2010"><REFERENCE TYPE="JOURNAL_ARTICLE">
  <AU>Author${i} A, Berg C</AU><TI>Trial ${i} of a drug</TI><SO>Trials</SO><YR>2010</YR><VL>${i + 1}</VL></REFERENCE></STUDY>`;

const characteristics = (i: number) =>
  `<INCLUDED_CHAR STUDY_ID="S${i}">${['METHODS', 'PARTICIPANTS', 'INTERVENTIONS', 'OUTCOMES']
    .map((name) => `<CHAR_${name}><P>${PROSE}</P></CHAR_${name}>`)
    .join('')}</INCLUDED_CHAR>`;

const domain = (number: number, studies: number) => `<QUALITY_ITEM><NAME>Domain ${number + 1}</NAME><QUALITY_ITEM_DATA>
  ${times(studies, (i) => `<QUALITY_ITEM_DATA_ENTRY STUDY_ID="S${i}" RESULT="YES">Reported</QUALITY_ITEM_DATA_ENTRY>`)}
  </QUALITY_ITEM_DATA></QUALITY_ITEM>`;

const row = (i: number) =>
  `<DICH_DATA STUDY_ID="S${i}" EVENTS_1="${5 + (i % 11)}" TOTAL_1="100" EVENTS_2="${9 + (i % 13)}" TOTAL_2="100"/>`;

const analysis = (number: number, studies: number) =>
  `<DICH_OUTCOME NO="${number + 1}" EFFECT_MEASURE="RR" METHOD="MH" RANDOM="YES" TOTALS="YES"><NAME>Outcome ${number + 1}</NAME>
  ${times(STUDIES_PER_ANALYSIS, (i) => row((number * STUDIES_PER_ANALYSIS + i) % studies))}</DICH_OUTCOME>`;

export const reviewFile = (studies: number, analyses: number) => `<COCHRANE_REVIEW>
  <STUDIES_AND_REFERENCES><STUDIES><INCLUDED_STUDIES>${times(studies, study)}</INCLUDED_STUDIES></STUDIES></STUDIES_AND_REFERENCES>
  <CHARACTERISTICS_OF_STUDIES><CHARACTERISTICS_OF_INCLUDED_STUDIES>${times(studies, characteristics)}
  </CHARACTERISTICS_OF_INCLUDED_STUDIES></CHARACTERISTICS_OF_STUDIES>
  <QUALITY_ITEMS>${times(BIAS_DOMAINS, (i) => domain(i, studies))}</QUALITY_ITEMS>
  <ANALYSES_AND_DATA><COMPARISON NO="1">${times(analyses, (i) => analysis(i, studies))}</COMPARISON></ANALYSES_AND_DATA>
  </COCHRANE_REVIEW>`;

/** In milliseconds. */
export async function timeProjectImport(daemon: Daemon, studies: number, analyses: number): Promise<number> {
  const lead = new Client(daemon);
  const file = reviewFile(studies, analyses);
  const read = async <Value>(path: string) => JSON.parse((await lead.get(path)).toString()) as Value;
  const start = performance.now();
  const { id, versionId } = await lead.upload<{ id: string; versionId?: string }>(
    '/v1/project-imports?fileName=review.rm5',
    file,
  );
  const { items } = await read<{ items: { id: string }[] }>(`/v1/projects/${id}/analyses`);
  const result = await read<{ rows: unknown[] }>(`/v1/projects/${id}/analyses/${items[0]!.id}/result`);
  const elapsedMs = performance.now() - start;
  assert.deepEqual([items.length, result.rows.length], [analyses, STUDIES_PER_ANALYSIS]);
  assert.ok(versionId, 'both sizes must save their published version');
  return elapsedMs;
}
