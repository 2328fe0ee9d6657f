// files.mjs TOTALS FILE...   runs test files in JOBS processes (default: one for each core), and prints a line for each test
//
// The largest files start first. A process whose file failed is replaced, so that what it left behind fails no other file.
// A file that does not end, because a failed test left something open, fails by its name when its time is up; the others
// go on. EVIDENCED_FILE_TIMEOUT: that time in seconds. TOTALS gets "passed failed skipped".
import { fork } from 'node:child_process';
import { statSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { PLACEHOLDER } from './reporter.mjs';

const seconds = Number(process.env.EVIDENCED_FILE_TIMEOUT ?? 1500); // only hangs reach it, on a busy machine too
const jobs = Number(process.env.JOBS || availableParallelism());
const beside = (name) => fileURLToPath(new URL(name, import.meta.url));
const [totalsPath, ...queue] = process.argv.slice(2);
const size = (file) => statSync(file, { throwIfNoEntry: false })?.size ?? 0;
queue.sort((a, b) => size(b) - size(a));
// A process keeps the MongoDB databases that it has leased, and mongod cannot hold those of a whole suite open.
const sharesProcess = process.env.EVIDENCED_TEST_STORE !== 'mongodb';
const totals = { passed: 0, failed: 0, skipped: 0 };
const failures = [];

function report(file, { result, name, durationMs, detail }) {
  totals[result]++;
  const time = durationMs === undefined ? '' : `  (${(durationMs / 1000).toFixed(1)} s)`;
  if (result === 'passed') console.log(`ok ${file}: ${name}${time}`);
  if (result === 'failed') failures.push(`${file}: ${name}`);
  if (result === 'skipped' && !process.env.ONLY_TEST) console.log(`skipped: ${file}: ${name}${detail ? ` (${detail})` : ''}`);
  if (result === 'failed') console.log(`not ok ${file}: ${name}${time}\n${(detail ?? '').replace(/^/gm, '    ')}`);
}

/** Gives files to one process, until a file fails or none is left. */
function work() {
  const collection = ['--expose-gc', '--no-memory-reducer']; // an idle worker collects by itself, not when V8 happens to
  const execArgv = ['--no-warnings', ...collection, '--enable-source-maps', `--test-reporter=${beside('reporter.mjs')}`];
  if (process.env.ONLY_TEST) execArgv.push(`--test-name-pattern=${process.env.ONLY_TEST}`, `--test-name-pattern=^${PLACEHOLDER}$`);
  const child = fork(beside('worker.mjs'), { execArgv, stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
  let file, timer, hasFailed = false, isRunning = false;

  function next() {
    clearTimeout(timer);
    isRunning = !hasFailed && queue.length > 0 && (sharesProcess || file === undefined);
    if (isRunning) file = queue.shift();
    child.send(isRunning ? file : '');
    timer = setTimeout(() => {
      hasFailed = true;
      report(file, { result: 'failed', name: `did not end within ${seconds} seconds` });
      child.kill('SIGTERM'); // lets it end its daemons
      timer = setTimeout(() => child.kill('SIGKILL'), 10_000);
    }, seconds * 1000);
  }

  child.on('error', () => {}); // a message to a process that has ended: 'close' reports that
  child.on('message', (message) => {
    if (message === 'ready') return next();
    hasFailed ||= message.result === 'failed';
    report(file, message);
  });
  return new Promise((resolve) =>
    child.on('close', (status, signal) => {
      clearTimeout(timer);
      if (!hasFailed && (isRunning || status !== 0))
        report(file ?? queue.shift(), { result: 'failed', name: `its process ended with ${signal ?? status}` });
      resolve();
    }),
  );
}

async function workUntilDone() {
  while (queue.length > 0) await work();
}

await Promise.all(Array.from({ length: Math.min(jobs, queue.length) }, workUntilDone));
if (totals.passed > 0) for (const failure of failures) console.log(`failed above: ${failure}`);
writeFileSync(totalsPath, `${totals.passed} ${totals.failed} ${totals.skipped}\n`);
