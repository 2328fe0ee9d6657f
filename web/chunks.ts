// Copies built files into DIRECTORY/chunks under hashed names, and prints the addresses (web/src/api/chunks.ts).
//
//   chunks DIRECTORY METAFILE   with esbuild's metafile of the console's script
//
// The originals stay, because the consoles of earlier releases request them.
import type { Metafile } from 'esbuild';
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join, parse } from 'node:path';
import type { Chunks, PageBundle, PdfWorkerChunks } from './src/api/chunks';

const DECODERS = ['jbig2_nowasm_fallback.js', 'openjpeg_nowasm_fallback.js'];
const [directory, metafile] = process.argv.slice(2) as [string, string];

const read = (file: string) => readFileSync(join(directory, file), 'utf8');
const addressOf = (file: string) => `chunks/${basename(file)}`;

/** Returns the chunk's address. */
function addChunk(file: string, content = read(file)): string {
  const { name, ext } = parse(file);
  const hash = createHash('sha256').update(content).digest('hex').slice(0, 12).toUpperCase();
  const address = addressOf(`${name}-${hash}${ext}`);
  writeFileSync(join(directory, address), content);
  return address;
}

function pdfWorkerChunks(): PdfWorkerChunks {
  const decoders = DECODERS.map((file) => addChunk(file));
  // pdf.js has an option for the decoders' folder, but none for their names.
  let worker = read('pdf-worker.js');
  for (const [at, file] of DECODERS.entries()) {
    assert.ok(worker.includes(`"${file}"`), `The worker of pdf.js no longer names ${file}.`);
    worker = worker.replaceAll(`"${file}"`, `"${decoders[at]}"`);
  }
  return { script: addChunk('pdf-worker.js', worker), decoders };
}

function consoleChunks({ outputs }: Metafile): Chunks {
  /** The output of a source, and then all that it imports statically. */
  function neededBy(source: string): string[] {
    const output = Object.keys(outputs).find((file) => outputs[file]!.entryPoint?.endsWith(source));
    assert.ok(output, `${source} has no chunk of its own.`);
    const files = new Set([output]);
    for (const file of files)
      for (const { path, kind } of outputs[file]!.imports) if (kind === 'import-statement') files.add(path);
    return [...files].map(addressOf);
  }
  const first = neededBy('app/main.tsx');
  const later = (bundle: PageBundle) => neededBy(`app/bundles/${bundle}.ts`).filter((chunk) => !first.includes(chunk));
  const pages = { reviewing: later('reviewing'), reporting: later('reporting'), managing: later('managing') };
  const listed = new Set([first, ...Object.values(pages)].flat());
  for (const file of Object.keys(outputs)) assert.ok(listed.has(addressOf(file)), `No bundle lists ${file}.`);
  const libraries = {
    pdf: addChunk('pdf.js'),
    pdfData: addChunk('pdf-data.js'),
    word: addChunk('word.js'),
    tiff: addChunk('tiff.js'),
    document: addChunk('document.js'),
  };
  return { entry: first[0]!, style: addChunk('console.css'), first, pages, libraries, pdfWorker: pdfWorkerChunks() };
}

console.log(JSON.stringify(consoleChunks(JSON.parse(readFileSync(metafile, 'utf8')) as Metafile)));
