// How long the page is busy when a table of many results is filled in.
import { Daemon } from '../http/support/daemon.js';
import { Review } from '../http/support/review.js';
import { launch, newProfile, textbox } from './browser.js';
import { gridOf } from './grid.js';
import { OUTCOMES } from './templates.js';

const ARMS = ['Drug (n = 40)', 'Placebo (n = 41)'];
const TIMES = ['4 weeks', '12 weeks'];
const OUTCOME_COUNT = Number(process.argv[2] ?? 64) / ARMS.length / TIMES.length;

const TABLE = [
  ['', ...ARMS.flatMap((arm) => [arm, ''])],
  ['Mean (SD)', ...ARMS.flatMap(() => TIMES)],
  ...Array.from({ length: OUTCOME_COUNT }, (_, row) => [
    `Symptom ${row + 1}`,
    ...ARMS.flatMap((_, arm) => TIMES.map((_, time) => `${row + 5}.${arm + time} (1.2)`)),
  ]),
];

/** Runs in the page: from the click until the frame that shows the filled form is drawn. */
function timeFill(button: HTMLElement): Promise<number> {
  const start = performance.now();
  button.click();
  return new Promise((resolve) => {
    function poll() {
      if (document.querySelector('.cell.filled')) setTimeout(() => resolve(performance.now() - start));
      else requestAnimationFrame(poll);
    }
    requestAnimationFrame(poll);
  });
}

const daemon = await Daemon.start({ 'console-directory': 'web/dist' });
const browser = await launch();
try {
  const review = await Review.create(daemon);
  await review.addForm({ target: 1 }, OUTCOMES.definition.questions);
  await review.addStudies([{ title: 'A trial' }]);
  const { token } = await review.member('reviewer');
  const page = await newProfile(browser);
  await page.goto(
    `${daemon.api}/app/#/projects/${review.project}/extract/${review.stage}/${review.studies[0]}?token=${token}`,
  );
  await textbox(page, 'Add an outcome').evaluate(
    (box, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', text);
      box.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    },
    TABLE.map((cells) => cells.join('\t')).join('\n'),
  );
  const button = gridOf(page).getByRole('button', { name: /^Fill in/ });
  const label = await button.innerText();
  // Processor time, unlike the clock's, does not depend on what else the machine does.
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const busyMs = async () =>
    1000 * (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')!.value;
  const before = await busyMs();
  const clockMs = await button.evaluate(timeFill);
  console.log(`${label}: ${Math.round(clockMs)} ms, ${Math.round((await busyMs()) - before)} ms of processor time`);
} finally {
  await Promise.all([browser.close(), daemon.done()]);
}
