// The reporter of node:test in worker.mjs. It sends each result to files.mjs.
import { EventEmitter } from 'node:events';
import { inspect } from 'node:util';

/** Emits 'end' when a file's last result is sent. */
export const files = new EventEmitter();

/**
 * The name of an empty test that worker.mjs adds to each file under ONLY_TEST. node:test drops a suite in which no test
 * matches: it would neither report the file's end nor run the hooks that stop its daemons.
 */
export const PLACEHOLDER = 'placeholder for filtered tests';

function messageOf(type, { name, skip, todo, details: { type: kind, error, duration_ms: durationMs } }) {
  const isSuite = kind === 'suite';
  if (type === 'test:fail') {
    if (isSuite && error.failureType === 'subtestsFailed') return undefined;
    const detail = inspect(error.cause ?? error).slice(0, 20_000);
    return { result: 'failed', name: isSuite ? 'outside its tests' : name, durationMs, detail };
  }
  if (isSuite && !skip) return undefined; // the tests of a skipped suite are never declared, so it counts as one
  if (name === PLACEHOLDER) return undefined;
  if (skip || todo) return { result: 'skipped', name, detail: typeof skip === 'string' ? skip : undefined };
  return { result: 'passed', name, durationMs };
}

export default async function* reporter(events) {
  for await (const { type, data } of events) {
    if (type !== 'test:pass' && type !== 'test:fail') continue;
    const message = messageOf(type, data);
    if (message) process.send(message);
    if (data.nesting === 0) files.emit('end');
  }
  yield '';
}
