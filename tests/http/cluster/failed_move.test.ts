// A move to MongoDB that fails before it has copied a record.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { Daemon } from '../support/daemon.js';
import { ctl, dataOf, evidencectl } from '../support/integrity.js';
import { leaseDatabase, runCommand } from '../support/mongodb.js';
import { Review } from '../support/review.js';
import { stop, verified } from '../support/upgrade.js';

const inDatabase = (uri: string, command: object) => runCommand(uri, command, /\/([^/?]+)(\?|$)/.exec(uri)![1]);

/** Runs the move until it ends, or kills it when it begins to retry. Returns what it printed to standard error. */
async function failedMove(move: string[]): Promise<string> {
  const moving = spawn(evidencectl, move, { env: {} });
  const closed = once(moving, 'close');
  let errors = '';
  moving.stderr.on('data', (text: Buffer) => (errors += text.toString()));
  for await (const line of createInterface({ input: moving.stdout }))
    if (line.includes('Retrying')) moving.kill('SIGKILL');
  await closed;
  assert.notEqual(moving.exitCode, 0);
  return errors;
}

const obstacles = [
  { step: 'creates the collections', collection: 'study', options: { viewOn: 'nothing' }, error: /indexes.*`study`/ },
  { step: 'copies its first batch', collection: 'project', options: { validator: { never: 1 } }, error: /^$/ },
];

for (const { step, collection, options, error } of obstacles)
  test(`a daemon refuses the database of a move that failed while it ${step}, until the move is repeated`, async (context) => {
    const source = await Daemon.start({ store: 'embedded' });
    context.after(() => source.done());
    const review = await Review.ready(source, 3);
    const counts = await verified(review);
    await stop(source);
    const store = leaseDatabase();
    const move = ['store', 'move', store, '--data', dataOf(source)];

    await inDatabase(store, { dropDatabase: 1 });
    await inDatabase(store, { create: collection, ...options });
    assert.match(await failedMove(move), error);
    await inDatabase(store, { drop: collection });
    await assert.rejects(source.beside({ store }), /unfinished. Run `evidencectl store move` again/);

    assert.match(ctl(move), /The store was moved/);
    const target = await source.beside({ store });
    context.after(() => target.done());
    review.admin.moveTo(target);
    assert.deepEqual(await verified(review), counts);
  });
