// The API reference that the daemon serves.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Daemon } from '../../http/support/daemon.js';
import { audit, faults, launch, newProfile, skip } from '../browser.js';

test('the reference is searchable, works offline and cannot reach the console', { skip }, async (t) => {
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' });
  t.after(() => daemon.done());
  const browser = await launch();
  t.after(() => browser.close());
  const page = await newProfile(browser),
    origins = new Set<string>(),
    menu = page.locator('nav').first();
  const item = (name: string) => menu.locator('[data-action=navigate]', { has: page.getByText(name, { exact: true }) });
  // The menu fades from one colour to the next, and has too little contrast on the way.
  async function auditAtRest(name: string) {
    await menu.evaluate((nav) => Promise.allSettled(nav.getAnimations({ subtree: true }).map((each) => each.finished)));
    await audit(page, name);
  }
  page.on('request', (request) => origins.add(new URL(request.url()).origin));

  await page.goto(`${daemon.api}/app/reference.html`);
  await page.getByRole('heading', { name: 'The core' }).waitFor();
  await auditAtRest('reference');
  await page.getByRole('link', { name: 'save', exact: true }).click();
  const example = JSON.parse(await page.getByLabel('Example request').inputValue());
  assert.deepEqual(example.answers, [{ question: 'randomised', value: true, baseRevision: null }]);
  await page.getByText('409', { exact: true }).click();
  await page.getByText('Never substitute the base automatically').scrollIntoViewIfNeeded();
  await page
    .getByRole('button', { name: 'schema' })
    .or(page.getByRole('tab', { name: 'schema' }))
    .first()
    .click();
  await auditAtRest('reference-save');

  await item('Outcomes').click();
  await page.getByRole('heading', { name: 'StaleBase' }).waitFor();
  await auditAtRest('reference-outcomes');
  await menu.locator('input').fill('reopenStage');
  await page.keyboard.press('Enter');
  await item('Save answers').waitFor({ state: 'hidden' });
  await item('Reopen a completed stage').click();
  await page.getByText('records the reason in the audit trail').waitFor();
  await page.reload();
  await page.getByText('records the reason in the audit trail').waitFor();

  await assert.rejects(page.evaluate('localStorage.length'), /sandboxed/);
  assert.deepEqual([[...origins], faults], [[daemon.api], []]);
});

test('every link in the reference opens the operation that it names', { skip }, async (t) => {
  const text = readFileSync('api/openapi-3.0.json', 'utf8');
  const { paths } = JSON.parse(text) as {
    paths: Record<string, Record<string, { operationId: string; summary: string }>>;
  };
  const operations = Object.values(paths).flatMap((methods) => Object.values(methods));
  const names = [...text.matchAll(/\[([^\][]+)\]\((?!https:)[^)]*\)/g)].map(([, name]) => name!);
  assert.ok(names.includes('completeStage'));
  const daemon = await Daemon.start({ 'console-directory': 'web/dist' });
  t.after(() => daemon.done());
  const browser = await launch();
  t.after(() => browser.close());
  const page = await newProfile(browser);

  for (const name of names) {
    const { summary } = operations.find(({ operationId }) => operationId === name)!;
    await page.goto(`${daemon.api}/app/reference.html`);
    await page.getByRole('link', { name, exact: true }).click();
    await page.getByRole('heading', { name: summary }).waitFor();
  }
});
