// console.js. It decides which build the page runs, whichever daemon has served index.html.
import { cacheAll, urlOf, type Chunks } from '../api/chunks';

/** From the build. */
declare const CHUNKS: Chunks;

/** After this the other pages are fetched too, so that they open offline and after an upgrade. */
const QUIET_MS = 5000;

/** index.html links to console.css, which may be another build's. */
async function replaceStyle(): Promise<void> {
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: CHUNKS.style });
  await new Promise((resolve, reject) => {
    link.addEventListener('load', resolve);
    link.addEventListener('error', () => reject(new Error(`${CHUNKS.style} could not be loaded.`)));
    document.head.append(link);
  });
  document.querySelector('link[href="console.css"]')?.remove();
}

try {
  const settings = fetch('settings.json');
  settings.catch(() => {}); // the sign-in page reports it
  await cacheAll([CHUNKS.style, ...CHUNKS.first]);
  const main = import(urlOf(CHUNKS.entry)) as Promise<typeof import('./main')>;
  const [{ start }] = await Promise.all([main, replaceStyle()]);
  start(CHUNKS, settings);
  setTimeout(cacheAll, QUIET_MS, [...new Set(Object.values(CHUNKS.pages).flat())]);
} catch (error) {
  document.getElementById('root')!.textContent = 'The console could not be loaded. Reload this page.';
  throw error;
}
