// The console's scripts and its stylesheet are chunks: files whose names hold a hash of their content, and which
// browsers keep for good. So a page never mixes two builds.
//
// During a rolling upgrade, a daemon of the other release responds to a chunk with 404. An import or a worker is not
// tried again after that, so each chunk is first fetched into the browser's cache, until a daemon has it.

export type PageBundle = 'reviewing' | 'reporting' | 'managing';
export type Library = 'pdf' | 'pdfData' | 'word' | 'tiff' | 'document';

/** The addresses of one build's chunks, relative to index.html. */
export interface Chunks {
  entry: string;
  style: string;
  /** What `entry` needs at once, and itself. */
  first: string[];
  /** What each bundle needs beside `first`. */
  pages: Record<PageBundle, string[]>;
  libraries: Record<Library, string>;
  pdfWorker: PdfWorkerChunks;
}

export interface PdfWorkerChunks {
  script: string;
  /** The worker imports them for scanned pages. */
  decoders: string[];
}

/** If one daemon in three has a chunk, all tries miss it once in 190,000 times. */
const MOST_TRIES = 30;
/** Without a random pause, two requests that take turns would each reach the same daemon every time. */
const LONGEST_PAUSE_MS = 150;

export const urlOf = (chunk: string): string => new URL(chunk, document.baseURI).href;

async function cache(chunk: string): Promise<void> {
  for (let tries = 1; tries <= MOST_TRIES; tries++) {
    const response = await fetch(urlOf(chunk));
    await response.arrayBuffer();
    if (response.status !== 404) return;
    await new Promise((resolve) => setTimeout(resolve, Math.random() * LONGEST_PAUSE_MS));
  }
}

/** Never rejects: a failure shows when the chunk is used. */
export const cacheAll = (chunks: string[]): Promise<unknown> => Promise.allSettled(chunks.map(cache));

async function importChunk<Module>(chunk: string): Promise<Module> {
  await cacheAll([chunk]);
  return (await import(urlOf(chunk))) as Module;
}

let running: Chunks;

/** The loader passes the names in, because a chunk cannot contain a hash that depends on its own. */
export function setChunks(chunks: Chunks): void {
  running = chunks;
}

export const cachePages = (bundle: PageBundle): Promise<unknown> => cacheAll(running.pages[bundle]);

/** Returns the address of the worker's script. */
export async function cachePdfWorker(): Promise<string> {
  const { script, decoders } = running.pdfWorker;
  await cacheAll([script, ...decoders]);
  return urlOf(script);
}

const libraries = new Map<Library, Promise<unknown>>();

/** Fetches a script that the console does not need at start. `what` names it in the failure. */
export function loadLibrary<Module>(library: Library, what: string): Promise<Module> {
  function fail(cause: unknown): never {
    libraries.delete(library);
    throw new Error(`${what} could not be loaded. Reload this page.`, { cause });
  }
  if (!libraries.has(library)) libraries.set(library, importChunk(running.libraries[library]).catch(fail));
  return libraries.get(library) as Promise<Module>;
}
