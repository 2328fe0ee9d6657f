// Sound files of each kind, their damaged copies, and files just past each limit.
import { readdirSync, readFileSync } from 'node:fs';
import { unzipSync, zipSync } from 'fflate';
import { retractionFile } from './retractions.js';

export type Samples = Record<string, Buffer>;
/** What the refusal must say, and the file. */
export type Excess = [cause: RegExp, make: () => string | Uint8Array];

const MIB = 1024 * 1024;
export const zip = (entries: Record<string, Uint8Array>) => Buffer.from(zipSync(entries, { mtime: '2020-01-02' }));
export const folder = (path: string): Samples =>
  Object.fromEntries(
    readdirSync(path)
      .filter((name) => name !== 'README.md')
      .map((name) => [name, readFileSync(`${path}/${name}`)]),
  );

export const times = (count: number, part: (at: number) => string) =>
  Array.from({ length: count }, (_, at) => part(at)).join('');
/** A distinct name without digits, which a reader might take for a year, a dose or a time. */
export const word = (at: number) => `Q${String(at).replace(/\d/g, (digit) => 'bcdfghjklm'[Number(digit)]!)}`;

export const ZINC = readFileSync('tests/fixtures/revman/zinc.rm5');
// A fuzzer's input begins with a byte of options.
const WORKBOOK = readFileSync('tests/fuzz/corpus/fuzz_references/xlsx').subarray(1);

export const REFERENCES: Samples = { ...folder('tests/fixtures/references'), 'studies.xlsx': WORKBOOK };
export const REVIEWS: Samples = {
  ...folder('tests/fuzz/corpus/fuzz_result_sheets'),
  ...folder('tests/fuzz/corpus/fuzz_syrf'),
  'zinc.rm5': ZINC,
  'package.zip': zip(folder('tests/fixtures/revman/package')),
  'cells.xlsx': readFileSync('tests/fixtures/formatted-cells.xlsx'),
};

/** A source of whole numbers below a bound. */
export function seeded(seed: number): (bound: number) => number {
  return (bound) => {
    seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
    return Math.floor((seed / 2 ** 32) * bound);
  };
}

/** Copies of a file, by what happened to them. */
export function damaged(file: Uint8Array, below: (bound: number) => number): [string, Buffer][] {
  const splice = (what: string, removed: number, added: number[] = []): [string, Buffer] => {
    const at = below(file.length);
    return [`${what} at ${at}`, Buffer.concat([file.subarray(0, at), Buffer.from(added), file.subarray(at + removed)])];
  };
  const copies = [
    splice('cut', file.length),
    splice('bytes lost', 1 + below(40)),
    splice('noise', 3, [below(256), below(256), below(256)]),
    splice('zeros', 8, Array(8).fill(0)),
    splice('stray mark', 0, ['"<{&,\n'.charCodeAt(below(6))]),
  ];
  if (Buffer.from(file).toString('latin1', 0, 2) !== 'PK') return copies;
  // A checksum catches most damage to an archive, so also damage each entry before it is packed.
  const entries = unzipSync(file);
  for (const [name, entry] of Object.entries(entries)) {
    const choices = damaged(entry, below);
    const [what, bytes] = choices[below(choices.length)]!;
    copies.push([`${name} ${what}`, zip({ ...entries, [name]: bytes })]);
  }
  return copies;
}

/** Its directory says that the first entry unpacks to this size. */
function declaring(archive: Buffer, size: number): Buffer {
  const copy = Buffer.from(archive);
  copy.writeUInt32LE(size, copy.indexOf('PK\x01\x02') + 24);
  return copy;
}

const LONG = 'Study,Arm,Outcome,Events,n\n';
const zincWith = (tag: string, elements: string) => ZINC.toString().replace(`</${tag}>`, `${elements}</${tag}>`);
export const sheetOfStudies = (count: number) =>
  `Study,logOR,SE\n${times(count, (at) => `${word(at)} 2020,0.4,0.3\n`)}`;

export const REVIEW_EXCESSES: Excess[] = [
  [/5000 studies/, () => sheetOfStudies(5001)],
  [/100000 rows/, () => LONG + 'Ek,a\n'.repeat(100_000)],
  [/1000000 cells/, () => `${'1,'.repeat(100)}1\n`.repeat(9901)],
  [/column limit. At most: 500/, () => `Study${',x'.repeat(500)}\nEk${',1'.repeat(500)}\n`],
  [/1000 arms/, () => LONG + times(1001, (at) => `Ek,${word(at)},Death,1,9\n`)],
  [/2000 outcomes/, () => LONG + times(2001, (at) => `Ek,Drug,${word(at)},1,9\n`)],
  [/40000 results/, () => LONG + times(40_001, (at) => `${word(at >> 4)},Drug,${word(at % 16)},1,9\n`)],
  [/64 MiB/, () => declaring(REVIEWS['package.zip']!, 64 * MIB + 1)],
  [
    /5000 studies/,
    () =>
      zincWith(
        'INCLUDED_STUDIES',
        times(5001, (at) => `<STUDY ID="S${at}" NAME="${word(at)}"/>`),
      ),
  ],
  [/1000 analyses/, () => zincWith('COMPARISON', '<DICH_OUTCOME EFFECT_MEASURE="RR"/>'.repeat(1001))],
];

/** For a table with this header and such rows. */
export const tableExcesses = (header: string, row: string): Excess[] => [
  [
    /column limit. At most: 500/,
    () => `${header}${times(501 - header.split(',').length, (at) => `,${word(at)}`)}\n${row}\n`,
  ],
  [/cell exceeds .* At most: 1048576/, () => `${header}\n${row}${'x'.repeat(MIB + 1)}\n`],
];

export const RETRACTIONS = retractionFile([{ doi: '10.1000/a' }, { pmid: '12', nature: 'Expression of concern' }]);
