// A review of several interventions, and an outside result that is computed from it.
import { crc32, deflateSync } from 'node:zlib';
import type { Schemas } from './caller.js';
import { trial } from './pooling.js';
import type { Review } from './review.js';
import { body } from './screening.js';

/** Deaths in arms of 100 participants. */
export const trialOf = (deaths: Record<string, number>) =>
  trial(
    { outcome: 'Death', format: 'events', direction: 'lower' },
    Object.fromEntries(Object.entries(deaths).map(([arm, events]) => [arm, { events, participants: 100 }])),
  );

export const NETWORK = [
  trialOf({ Alpha: 20, Placebo: 30 }),
  trialOf({ Beta: 0, Alpha: 4, Placebo: 9 }),
  trialOf({ Alpha: 12, Beta: 10 }),
];

/** Each name is an intervention, and the analysis compares the first with the last. Returns its id. */
export async function analyse(review: Review, names: string[], settings: object = {}): Promise<string> {
  const { version } = (await body(review.admin.get(`${review.path}/analyses`))).sorting;
  const sorting = {
    version,
    interventions: names.map((name, at) => ({ id: `i${at}`, name })),
    arms: names.map((arm, at) => ({ arm, interventionId: `i${at}` })),
  };
  const definition = {
    ...{ name: 'Death', formId: review.form, outcomes: ['Death'], times: ['12 weeks'], measure: 'OR' },
    ...{ interventionId: 'i0', comparatorId: `i${names.length - 1}`, ...settings },
  };
  await body(review.admin.post(`${review.path}/interventions`, { sorting }));
  return (await body(review.admin.post(`${review.path}/analyses`, { definition }))).id;
}

export const networkSheet = async (review: Review, analysis: string, query = ''): Promise<string> =>
  (await review.admin.get(`${review.path}/analyses/${analysis}/exports/network.csv${query}`)).text;

export const outsideResult = (review: Review, id: string): Promise<Schemas['SynthesisResult']> =>
  body(review.admin.get(`${review.path}/syntheses/${id}/result`));

/** Stores a result for the data that the export has now. */
export async function compute(review: Review, id: string): Promise<void> {
  const { synthesis, outside } = await outsideResult(review, id);
  const source = { ...synthesis.definition.outside!.source, dataId: outside!.data!.id, asOf: outside!.data!.asOf };
  const definition = { ...synthesis.definition, outside: { source, method: 'We used R.', text: 'It agreed.' } };
  await body(review.admin.post(`${review.path}/syntheses/${id}`, { baseVersion: synthesis.version, definition }));
}

/** An outside result that is computed from an analysis's rows. Returns its id. */
export async function computedFromRows(review: Review, analysisId: string): Promise<string> {
  const definition = { name: 'Computed in R', outside: { source: { export: 'rows', analysisId } } };
  const { id } = await body(review.admin.post(`${review.path}/syntheses`, { definition }));
  await compute(review, id);
  return id;
}

function chunk(type: string, data: Buffer): Buffer {
  const framed = Buffer.concat([Buffer.alloc(4), Buffer.from(type), data, Buffer.alloc(4)]);
  framed.writeUInt32BE(data.length);
  framed.writeUInt32BE(crc32(framed.subarray(4, -4)), framed.length - 4);
  return framed;
}

/** Of one shade of grey, or of a shade for each column. */
export function png(width: number, height: number, shade: number | Uint8Array = 90): Buffer {
  const header = Buffer.from([0, 0, 0, 0, 0, 0, 0, 0, 8, 0, 0, 0, 0]);
  header.writeUInt32BE(width);
  header.writeUInt32BE(height, 4);
  const line = Buffer.concat([Buffer.alloc(1), Buffer.alloc(width, shade)]);
  const pixels = deflateSync(Buffer.concat(Array.from({ length: height }, () => line)));
  const chunks = [chunk('IHDR', header), chunk('IDAT', pixels), chunk('IEND', Buffer.alloc(0))];
  return Buffer.concat([Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'), ...chunks]);
}

/** One pixel, in a file of exactly that size. */
export function paddedPng(size: number, shade: number): Buffer {
  const plain = png(1, 1, shade);
  return Buffer.concat([
    plain.subarray(0, -12),
    chunk('paDd', Buffer.alloc(size - plain.length - 12)),
    plain.subarray(-12),
  ]);
}

/** Its chunks and their checksums are sound, but its pixels are not compressed data. */
export function undecodablePng(): Buffer {
  const plain = png(20, 20);
  const afterHeader = plain.indexOf('IDAT') - 4;
  return Buffer.concat([plain.subarray(0, afterHeader), chunk('IDAT', Buffer.from('no pixels')), plain.subarray(-12)]);
}

export const uploadFigure = (review: Review, text: Uint8Array) =>
  review.admin.ask('POST', `${review.path}/outside-figures`, {
    text,
    headers: { 'Content-Type': 'application/octet-stream' },
  });

/** An up-to-date outside result that shows this file. Returns its id. */
export async function withFigure(review: Review, name: string, file: Uint8Array): Promise<string> {
  const figureId = (await body(uploadFigure(review, file))).id;
  const source = { export: 'results', formId: review.form };
  const { id } = await body(
    review.admin.post(`${review.path}/syntheses`, { definition: { name, outside: { source } } }),
  );
  const data = (await outsideResult(review, id)).outside!.data!;
  const outside = {
    source: { ...source, dataId: data.id, asOf: data.asOf },
    method: 'We used R.',
    text: 'It agreed.',
    figureId,
    caption: name,
  };
  await body(review.admin.post(`${review.path}/syntheses/${id}`, { baseVersion: 1, definition: { name, outside } }));
  return id;
}

/** One grey pixel. */
export const JPEG = Buffer.from(
  [
    'ffd8',
    `ffdb004300${'01'.repeat(64)}`,
    'ffc0000b080001000101011100',
    `ffc400140001${'00'.repeat(16)}`,
    `ffc400141001${'00'.repeat(16)}`,
    'ffda0008010100003f003f',
    'ffd9',
  ].join(''),
  'hex',
);
