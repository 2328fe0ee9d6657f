// Runs the files that files.mjs sends, one after the other and each as a suite. They share the modules that they import.
import { faultCount } from './faults.mjs';
import { once } from 'node:events';
import { afterEach, beforeEach, describe, test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { files, PLACEHOLDER } from './reporter.mjs';

const FAULT = 'a program crashed or a sanitizer reported; see the lines "fault:"';

// node:test blames these on a test only while that runs.
const strays = [];
process.on('uncaughtExceptionMonitor', (error) => strays.push(error));
process.on('unhandledRejection', (error) => strays.push(error));

/** Would a process of this file alone have ended? Standard output and the channel are pipes or terminals. */
const isIdle = () => process.getActiveResourcesInfo().every((kind) => kind === 'PipeWrap' || kind === 'TTYWrap');

let running; // the name of the test in progress

async function run(file) {
  let known = 0;
  const ended = once(files, 'end');
  describe(file, async () => {
    beforeEach(({ name }) => void (running = name));
    afterEach(() => {
      running = undefined;
      const before = known;
      known = faultCount();
      if (known > before) throw new Error(FAULT);
    });
    if (process.env.ONLY_TEST) test.skip(PLACEHOLDER);
    await import(pathToFileURL(file));
  });
  await ended;
  for (let round = 1; !isIdle(); round++) {
    // A large response that nobody read keeps its socket open, even after the daemon has ended, until it is collected.
    if (round % 100 === 0) globalThis.gc();
    await pause(10);
  }
  if (faultCount() > known) process.send({ result: 'failed', name: 'outside its tests', detail: FAULT });
  for (const error of strays.splice(0))
    process.send({ result: 'failed', name: 'an error was not handled', detail: String(error?.stack ?? error) });
}

process.on('SIGTERM', () => {
  console.error(`still open: ${process.getActiveResourcesInfo().join(', ')}`);
  process.exit(1);
});
// node:test would keep the process alive until the file's time is up.
process.once('beforeExit', () => {
  const detail = 'it waits for a promise that nothing is left to settle';
  process.send({ result: 'failed', name: running ?? 'outside its tests', detail }, () => process.exit(1));
});
for (;;) {
  process.channel.ref();
  process.send('ready');
  const [file] = await once(process, 'message');
  if (file === '') process.exit();
  process.channel.unref(); // lets 'beforeExit' fire
  await run(file);
}
