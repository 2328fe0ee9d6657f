// The console's requests, from a browser, against llama.cpp's own server. Its model says nonsense.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { body } from '../../http/support/screening.js';
import { sees } from '../browser.js';
import { screenedAlone, startPilot } from '../second_reading.js';
import { daemon, open, setUpStories, story } from '../stories.js';
import { randomModel } from './gguf.js';

const KEY = 'a-key-for-this-test';

async function freePort(): Promise<number> {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

const directory = mkdtempSync(join(tmpdir(), 'evidenced-llama-'));
const file = join(directory, 'random.gguf');
writeFileSync(file, randomModel());
const port = await freePort();
const options = `--host 127.0.0.1 --port ${port} --api-key ${KEY} --offline --chat-template chatml -c 16384 -np 4 -n 400 -t 1 -tb 1 --poll 0 -fa off`;
const flags = ['-m', file, ...options.split(' ')];
const server = spawn(process.env['LLAMA_SERVER']!, flags, {
  stdio: ['ignore', 'ignore', 'pipe'],
  env: { ...process.env, OMP_NUM_THREADS: '1', MKL_NUM_THREADS: '1' },
});
after(() => {
  server.kill();
  rmSync(directory, { recursive: true });
});
await new Promise<void>((resolve, reject) => {
  let log = '';
  server.stderr.on('data', (chunk) => (log += chunk).includes('listening on') && resolve());
  server.on('error', reject).on('exit', () => reject(new Error(log)));
});

setUpStories(async () => ({ 'model-origins': `http://127.0.0.1:${port}` }));

story('each reply of a pilot is stored as a reading or a named failure', async () => {
  const { review, screening, ada, address } = await screenedAlone(daemon, 55);
  const page = await open(ada, address);
  await startPilot(page, 'random', 'wrong');
  await sees(page, 'does not accept this key');
  await startPilot(page, 'random', KEY);
  await sees(page, /The model has read \d+ of 55 abstracts/);
  const [run] = (await body(ada.get(`${screening.path}/model-runs`))).items;
  const { inclusions, exclusions, failures, tokens } = await body(ada.get(`${review.path}/model-runs/${run.id}`));
  console.log(`${inclusions + exclusions} answers; failures: ${JSON.stringify(failures)}`);
  assert.ok(inclusions + exclusions > 0, 'the server follows the schema');
  assert.ok(tokens > 0);
});
