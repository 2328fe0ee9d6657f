// The cost of a key press in a filled-in extraction form, by the number of questions.
import { Daemon } from '../http/support/daemon.js';
import { Review } from '../http/support/review.js';
import { body } from '../http/support/screening.js';
import { launch, newProfile, textbox } from './browser.js';

const KEYS = 100;
const SIZES = [20, Number(process.argv[2] ?? 2000)];

/** Runs in the page. A key costs its handlers, the rendering that they queue, and the next frame; not the wait for that frame. */
function measureKeys(): void {
  const costs: number[] = [];
  let start = 0,
    scriptMs = 0;
  Object.assign(window, { costs });
  addEventListener('keydown', () => (start = performance.now()), true);
  addEventListener('input', () => {
    scriptMs = performance.now() - start;
    requestAnimationFrame(() => {
      const frameStart = performance.now(),
        { port1, port2 } = new MessageChannel();
      port1.onmessage = () => costs.push(scriptMs + performance.now() - frameStart);
      port2.postMessage(null);
    });
  });
}

const daemon = await Daemon.start({ 'console-directory': 'web/dist' }),
  browser = await launch();
try {
  const medians: number[] = [];
  console.log('questions  median ms  95th percentile ms');
  for (const size of SIZES) {
    const review = await Review.create(daemon);
    const questions = Array.from({ length: size }, (_, i) => ({
      id: `q${i}`,
      label: `Question ${i}`,
      kind: i % 2 ? ('decimal' as const) : ('text' as const),
    }));
    await review.addForm({ target: 1 }, questions);
    await review.addStudies([{ title: 'A trial' }]);
    const reviewer = await review.member('reviewer'),
      page = await newProfile(browser);
    const answers = questions.map(({ id }) => ({ question: id, value: '1.5', baseRevision: null }));
    await body(reviewer.post(`${review.session()}/save`, review.body({}, { answers })));
    await page.goto(
      `${daemon.api}/app/#/projects/${review.project}/extract/${review.stage}/${review.studies[0]}?token=${reviewer.token}`,
    );
    await textbox(page, 'Question 10').click();
    await page.evaluate(measureKeys);
    await page.keyboard.type('word '.repeat(KEYS / 5), { delay: 100 });
    const costs = (await page.evaluate<number[]>('costs')).sort((a, b) => a - b);
    const [median, slow] = [0.5, 0.95].map((share) => costs[Math.floor(costs.length * share)]!) as [number, number];
    medians.push(median);
    console.log(`${String(size).padStart(9)}  ${median.toFixed(1).padStart(9)}  ${slow.toFixed(1).padStart(18)}`);
    await page.context().close();
  }
  console.log(`ratio of the medians: ${(medians[1]! / medians[0]!).toFixed(2)}`);
} finally {
  await Promise.all([browser.close(), daemon.done()]);
}
