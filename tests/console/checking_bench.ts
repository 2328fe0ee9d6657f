// From the key that confirms a line until the next line's page is drawn and marked, on the papers of EVIDENCED_TEST_DATA.
import { EventEmitter, once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Daemon } from '../http/support/daemon.js';
import { launch, newProfile } from './browser.js';
import { addExtracted, checkingTeam, currentLine, type Quoted } from './checking.js';

const TARGET_MS = 200;
/** How long the checker reads each line. */
const READING_MS = Number(process.argv[2] ?? 1500);
const MOST_LINES = 12;
const TIMEOUT_MS = 20_000;

const papers = join(process.env['EVIDENCED_TEST_DATA'] ?? '', 'papers');

/** By file: the cells of its tables, as quotes. */
function readQuotes(): Map<string, Quoted[]> {
  const [header, ...rows] = readFileSync(join(papers, 'cells.tsv'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split('\t'));
  const found = new Map<string, Quoted[]>();
  for (const row of rows) {
    const cell = (name: string) => row[header!.indexOf(name)]!;
    const [x, y, right] = [...cell('from').split(','), ...cell('to').split(',')].map(Number) as [
      number,
      number,
      number,
    ];
    if (cell('turns') !== '0' || !(right > x)) continue;
    const rectangles = [{ x, y: y - 60, width: right - x, height: 120 }];
    found.set(cell('file'), [
      ...(found.get(cell('file')) ?? []),
      { page: Number(cell('page')), text: cell('printed'), rectangles },
    ]);
  }
  return found;
}

type Cost = { ms: number; turnsPage: boolean };

declare function reportCost(cost: Cost): void;

/** Runs in the page. It times each key until the end of the frame that first shows the next line's mark on a drawn page. */
function measureKeys(): void {
  const markedPage = () => document.querySelector('.quote-marks')?.closest('.page');
  // The console's own listener may have drawn the next line by the time that this one runs.
  let [before, page] = [document.querySelector('.check.current'), markedPage()];
  function onKey({ timeStamp }: KeyboardEvent) {
    requestAnimationFrame(function poll() {
      const [line, marked] = [document.querySelector('.check.current[aria-busy=false]'), markedPage()];
      if (!line || line === before || !marked?.querySelector('canvas')) return requestAnimationFrame(poll);
      const { port1, port2 } = new MessageChannel();
      const turnsPage = marked !== page;
      [before, page] = [line, marked];
      port1.onmessage = () => reportCost({ ms: performance.now() - timeStamp, turnsPage });
      return port2.postMessage(null);
    });
  }
  addEventListener('keydown', onKey, true);
}

function report(name: string, costs: Cost[]): void {
  const sorted = costs.map(({ ms }) => ms).sort((a, b) => a - b);
  const columns = [0.5, 0.95, 1].map((share) => sorted[Math.ceil(sorted.length * share) - 1]!.toFixed(0).padStart(8));
  const slow = sorted.filter((ms) => ms > TARGET_MS).length;
  console.log(`${name.padEnd(14)}${String(sorted.length).padStart(5)}${columns.join('')}${String(slow).padStart(10)}`);
}

const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
  browser = await launch();
try {
  const costs: Cost[] = [];
  const reports = new EventEmitter();
  for (const [file, all] of readQuotes()) {
    const cells = all.filter((_, at) => at % Math.ceil(all.length / MOST_LINES) === 0);
    const questions = cells.map((_, at) => ({ id: `q${at}`, label: `Question ${at}`, kind: 'integer' as const }));
    const { review, ada, ben } = await checkingTeam(daemon, questions);
    const answers = questions.map(({ id }, value) => ({ question: id, value, baseRevision: null }));
    const path = await addExtracted(review, ada, {
      pdf: join(papers, file),
      answers,
      quotes: Object.fromEntries(cells.entries()),
    });
    const page = await newProfile(browser);
    await page.goto(`${daemon.api}/app/#${path}?token=${ben.token}`);
    await currentLine(page).and(page.locator('[aria-busy=false]')).waitFor();
    await page.evaluate(measureKeys);
    await page.exposeFunction('reportCost', (cost: Cost) => reports.emit('cost', cost));
    for (let keys = 1; keys < cells.length; keys++) {
      await page.waitForTimeout(READING_MS);
      const reported = once(reports, 'cost', { signal: AbortSignal.timeout(TIMEOUT_MS) });
      await page.keyboard.press('1');
      costs.push(...((await reported) as Cost[]));
    }
    await page.context().close();
  }
  console.log(`next line      keys  median    95th    most  over ${TARGET_MS}`);
  report(
    'on this page',
    costs.filter(({ turnsPage }) => !turnsPage),
  );
  report(
    'on another',
    costs.filter(({ turnsPage }) => turnsPage),
  );
} finally {
  await Promise.all([browser.close(), daemon.done()]);
}
