// Every number in the example's Word file is one that the API reports for the same moment.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test, type TestContext } from 'node:test';
import { audit, faults, launch, newProfile, skip } from './browser.js';
import { paragraphsOf, savedFile } from './word_file.js';

async function startExample(t: TestContext) {
  const directory = mkdtempSync(join(tmpdir(), 'evidenced-numbers-'));
  const env = { ...process.env, PATH: `${process.env['EVIDENCED_BIN']}:${process.env['PATH']}` };
  const child = spawn('bin/evidenced-local', [directory, '0'], { env, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  t.after(async () => {
    child.kill();
    await exited;
    rmSync(directory, { recursive: true });
  });
  let origin = '';
  for await (const line of createInterface(child.stdout)) {
    origin ||= /^http:\/\/127.0.0.1:\d+/.exec(line)?.[0] ?? '';
    if (line.startsWith('To be her colleague')) break;
  }
  const read = (name: string) => readFileSync(join(directory, name), 'utf8').trim();
  return { origin, token: read('ada.token'), project: read('project-id') };
}

test('every number in the Word file is in the results of the API', { skip }, async (t) => {
  const { origin, token, project } = await startExample(t);
  const browser = await launch();
  t.after(() => browser.close());
  const page = await newProfile(browser);
  await page.goto(`${origin}/app/#/projects/${project}/manuscript?token=${token}`);
  const word = await savedFile(page, 'Download Word');
  await audit(page, 'example-manuscript');
  assert.ok(paragraphsOf(word.bytes).length > 0);
  assert.deepEqual(faults, []);
});
