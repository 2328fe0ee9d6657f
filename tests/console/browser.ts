// The browser, and the checks that every page has to pass.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import axe from 'axe-core';
import { chromium, type Browser, type Locator, type Page } from 'playwright-core';
import { scrambleSentences } from './nonsense.js';

const DESKTOP = { width: 1280, height: 760 },
  PHONE = { width: 375, height: 720 };
const onPath = (...names: string[]) =>
  names
    .flatMap((name) => process.env['PATH']!.split(delimiter).map((directory) => join(directory, name)))
    .find(existsSync);
export const isFirefox = process.env['CONSOLE_BROWSER'] === 'firefox';
/** The headless shell has the same engine, and takes half the time because it draws no window around each page. */
const executablePath = isFirefox
  ? (process.env['FIREFOX'] ?? onPath('firefox-esr', 'firefox'))
  : (process.env['CHROMIUM'] ?? onPath('chromium-headless-shell', 'chromium'));

export const skip =
  !executablePath &&
  (isFirefox ? 'needs firefox: sh deploy/bootstrap check-full' : 'needs chromium: sh deploy/bootstrap check');
export const MARKUP = '<u>x</u>';
/** Uncaught exceptions, policy violations, overflow and accessibility findings. */
export const faults: string[] = [];

const downloadsPath = isFirefox ? mkdtempSync(join(tmpdir(), 'evidenced-downloads-')) : '';
if (isFirefox) process.on('exit', () => rmSync(downloadsPath, { recursive: true, force: true }));

/** The downloads panel would take the focus, and keys would then press no control. */
const firefoxUserPrefs = { 'browser.download.alwaysOpenPanel': false, 'browser.download.panel.shown': true };

/**
 * The channel drives an unpatched Firefox, over WebDriver BiDi. From 1.65, Playwright opens each context with
 * `emulation.setMediaFeaturesOverride`, which Firefox 157 and earlier refuse.
 */
async function launchFirefox(): Promise<Browser> {
  const { firefox } = await import('playwright-for-firefox');
  return firefox.launch({ executablePath, timeout: 180_000, channel: 'moz-firefox', downloadsPath, firefoxUserPrefs });
}

export const launch = () =>
  isFirefox
    ? launchFirefox()
    : chromium.launch({ executablePath, timeout: 180_000, args: ['--disable-gpu', '--disable-sync'] });

/** Runs in the page. A test that reads the screen too early then fails on an idle machine too. */
function delayRequests(mostMs: number): void {
  const send = window.fetch,
    pause = () => new Promise((resolve) => window.setTimeout(resolve, (Math.random() * mostMs) / 2));
  window.fetch = (...request) =>
    pause()
      .then(() => send(...request))
      .finally(pause);
}

/** A tab in a browser profile of its own. With `nonsense`, the console cannot read the server's findings and refusals. */
export async function newProfile(
  browser: Browser,
  { nonsense = !!process.env['CONSOLE_NONSENSE'] } = {},
): Promise<Page> {
  const context = await browser.newContext({ viewport: DESKTOP });
  context.setDefaultTimeout(Number(process.env['CONSOLE_TIMEOUT_MS'] ?? 60_000));
  context.on('weberror', (failure) => faults.push(String(failure.error().stack)));
  context.on(
    'console',
    (message) => /Content Security Policy|Trusted(HTML|Script)/.test(message.text()) && faults.push(message.text()),
  );
  context.on('dialog', (dialog) => dialog.accept());
  const latencyMs = Number(process.env['CONSOLE_LATENCY_MS']);
  if (latencyMs) await context.addInitScript(delayRequests, latencyMs);
  if (nonsense) await context.addInitScript(scrambleSentences);
  return context.newPage();
}

/** Leaves the page first, because `close` does not wait for its unload handlers. */
export async function closeTab(page: Page): Promise<void> {
  await page.goto('about:blank');
  await page.close();
}

/** Until the result is called, or the page is reloaded or closed. Chromium would then send the requests that a route was about to abort. */
export async function failRequests(page: Page, urlPart: string): Promise<() => Promise<void>> {
  const original = await page.evaluateHandle((part) => {
    const send = window.fetch;
    window.fetch = (url, options) =>
      String(url).includes(part) ? Promise.reject(new TypeError('Failed to fetch')) : send(url, options);
    return send;
  }, urlPart);
  return () => original.evaluate((send) => void (window.fetch = send));
}

export const asksBeforeClosing = (page: Page) =>
  page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));

type Scope = Page | Locator;

/** Agrees if the console asks for confirmation. "Download › Paper Word" is an item of a dropdown. */
export async function click(scope: Scope, path: string): Promise<void> {
  for (const name of path.split(' › ')) {
    const control = scope
      .getByRole('button', { name, exact: true })
      .or(scope.getByRole('link', { name, exact: true }))
      .first();
    await control.click();
    await agreeIfAsked(control.page());
  }
}

async function agreeIfAsked(page: Page): Promise<void> {
  const agree = page.locator('[role=alertdialog][open] [value=agree]');
  // A click that leaves the console destroys the page that is being searched.
  if (await agree.count().catch(() => 0)) await agree.click();
}

/** An item of the first ⋯ menu in `scope`. */
export async function clickMore(scope: Scope, name: string): Promise<void> {
  await scope
    .getByRole('button', { name: /^More for / })
    .first()
    .click();
  await click(scope, name);
}

/** The pages in the side list of each menu entry. */
export const PLACES: Record<string, string[]> = {
  Overview: [],
  Protocol: ['Extraction forms'],
  Studies: ['Import', 'Duplicates', 'Full texts', 'Retractions', 'Move in', 'Bulk update'],
  Screening: ['My votes', 'Conflicts'],
  Extraction: ['My forms', 'Comparisons'],
  Results: ['Analyses', 'Summary of findings', 'Checks', 'Agreement'],
  Paper: ['Manuscript', 'PRISMA', 'Exports', 'Versions', 'Steps done elsewhere'],
  Inbox: [],
  Settings: ['Team', 'Project', 'Audit log'],
};

/** A badge may follow the name. */
const linkTo = (scope: Locator, name: string) =>
  scope.getByRole('link', { name: new RegExp(`^\\s*${name}\\s*([\\d,]+)?\\s*$`), includeHidden: true });

/** Clicks, and waits until the last page is gone. The address changes at once, but the router hears of it later. */
async function leaveBy(control: Locator): Promise<void> {
  const page = control.page();
  const heard = await page.evaluateHandle(() => {
    const last = { href: location.href };
    addEventListener('hashchange', ({ newURL }) => (last.href = newURL));
    return last;
  });
  await control.click();
  await agreeIfAsked(page);
  await heard
    .evaluate(async ({ href }) => {
      if (href !== location.href) await new Promise((done) => addEventListener('hashchange', done));
    })
    // A reload destroys the handle, and the last page with it.
    .catch(() => {});
}

/** Opens the first match of the jump-to search that has this name. */
export async function jumpTo(page: Page, text: string, name = text): Promise<void> {
  await click(page, 'Jump to a study, analysis or page');
  await page.getByRole('combobox', { name: 'Study, analysis or page' }).fill(text);
  await leaveBy(page.getByRole('option', { name }).first());
  await page.getByRole('dialog', { name: 'Jump to' }).waitFor({ state: 'detached' });
}

async function followInFrame(link: Locator): Promise<void> {
  await link.waitFor({ state: 'attached' });
  if (!(await link.isVisible())) await click(link.page(), 'Menu');
  await leaveBy(link);
}

/** Opens a menu entry or one of its pages as a person does. */
export async function visit(page: Page, name: string): Promise<void> {
  const entry = Object.keys(PLACES).find((each) => PLACES[each]!.includes(name));
  // These two entries would claim the next study on the way.
  if (entry === 'Screening' || entry === 'Extraction') return jumpTo(page, name);
  const entryLink = linkTo(page.locator('nav.menu'), entry ?? name);
  const firstPage = await entryLink.getAttribute('href');
  await followInFrame(entryLink);
  if (!entry) return;
  const places = page.locator('.places');
  await places.locator(`[href="${firstPage}"][aria-current=page]`).waitFor({ state: 'attached' });
  const place = linkTo(places, name);
  if ((await place.getAttribute('href')) !== firstPage) await followInFrame(place);
}

/** Opens a stage's settings, or with 'Add a stage' that page. */
export async function visitStage(page: Page, name: string): Promise<void> {
  await visit(page, 'Team');
  await followInFrame(linkTo(page.locator('.places'), name).last());
  await page.getByRole('heading', { level: 1, name: name === 'Add a stage' ? 'New stage' : name }).waitFor();
}

export async function saveStage(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page
    .locator('[role=alertdialog][open], .setup > fieldset:disabled, .setup :text("are saved")')
    .first()
    .waitFor();
  await agreeIfAsked(page);
  await sees(page, 'The settings are saved');
}

/** Accepts the card that a lead gets before a review's first vote, if it comes. */
export async function passStartCard(page: Page): Promise<void> {
  const start = page.getByRole('button', { name: 'Start screening' });
  await start.or(page.locator('.vote-bar')).waitFor();
  if (await start.isVisible()) await start.click();
}

/** A step of the Overview's funnel. */
export const funnelStep = (page: Page, name: string) =>
  page.locator('.funnel > li', { has: page.getByRole('heading', { name, exact: true }) });

export const sees = (scope: Scope, text: string | RegExp) => scope.getByText(text).first().waitFor();
export const card = (page: Page, name: string) =>
  page.locator('section', { has: page.getByRole('heading', { name, exact: true }) });
/** A row of the Checks page, by its label or its fact. */
export const problem = (page: Page, text: string | RegExp) => page.locator('.problem', { hasText: text });
export const question = (page: Page, name: string) => page.getByRole('group', { name, exact: true });
export const textbox = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true });
export const attach = (scope: Scope, name: string, text: string) =>
  scope
    .locator('input[type=file]')
    .setInputFiles({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(text) });

/** For an element that the viewer may replace while it draws a page. */
export async function boxOf(element: Locator) {
  for (;;) {
    await element.waitFor();
    const box = await element.boundingBox();
    if (box) return box;
  }
}

/** Playwright reports no event when Firefox saves a blob. Until it is complete, the file is empty or has a `.part` beside it. */
async function takeSavedFile(): Promise<string> {
  for (let polls = 0; polls < 600; polls++, await setTimeout(100)) {
    const [name, ...others] = readdirSync(downloadsPath);
    const text =
      name && others.length === 0 && !name.endsWith('.part') && readFileSync(join(downloadsPath, name), 'utf8');
    if (!text) continue;
    rmSync(join(downloadsPath, name));
    return text;
  }
  assert.fail(`Firefox saved no complete file: ${readdirSync(downloadsPath)}`);
}

export async function download(page: Page, scope: Scope, name: string): Promise<string> {
  if (isFirefox) return click(scope, name).then(takeSavedFile);
  const [file] = await Promise.all([page.waitForEvent('download'), click(scope, name)]);
  return readFileSync(await file.path(), 'utf8');
}

/** Runs in the page. A workspace's panes scroll by themselves, and a phone hides one of them. */
function overflowingPanes(): string[] {
  const workspace = document.querySelector<HTMLElement>('.workspace[data-front]');
  if (!workspace) return [];
  const { front } = workspace.dataset;
  workspace.dataset['front'] = 'both';
  const panes = workspace.querySelectorAll('.workspace-source, .record-panel, .full-text, .pane-body, .toolbar');
  const found = [...panes].filter((pane) => pane.scrollWidth > pane.clientWidth + 1).map((pane) => pane.className);
  workspace.dataset['front'] = front;
  return found;
}

/** Checks accessibility, escaping and the layout at both widths. */
export async function audit(page: Page, name: string): Promise<void> {
  await page.bringToFront();
  await page.locator('.loading, [aria-disabled=true]').first().waitFor({ state: 'detached' });
  assert.equal(await page.locator('u').count(), 0, `${name}: markup became an element`);
  if (!(await page.evaluate('"axe" in window'))) await page.evaluate(axe.source);
  const violations = await page.evaluate<axe.Result[]>(
    'axe.run({ resultTypes: ["violations"], preload: false }).then(found => found.violations)',
  );
  faults.push(...violations.map(({ id, impact, nodes }) => `${name}: ${impact} ${id} at ${nodes[0]!.html}`));
  for (const size of [PHONE, DESKTOP]) {
    await page.setViewportSize(size);
    if ((await page.evaluate<number>('document.documentElement.scrollWidth')) > size.width)
      faults.push(`${name}: wider than ${size.width} px`);
    for (const pane of await page.evaluate(overflowingPanes))
      faults.push(`${name}: ${pane} overflows at ${size.width} px`);
    const directory = process.env['SCREENSHOTS'];
    if (directory)
      await page.screenshot({ path: join(directory, `${name}-${size.width}.png`), fullPage: true, caret: 'initial' });
  }
}

/** Saves a picture for the guide if PICTURES names a directory. */
export async function picture(page: Page, name: string, height = 680, width = 1120): Promise<void> {
  const directory = process.env['PICTURES'];
  if (!directory) return;
  await page.setViewportSize({ width, height });
  await page.evaluate('scrollTo(0, 0)');
  await page.mouse.move(0, 0);
  await page.screenshot({ path: join(directory, `${name}.png`), caret: 'initial' });
  await page.setViewportSize(DESKTOP);
}

/** Presses the button. Its first POST to a matching address arrives, and the page is reloaded before it learns that. */
export async function reloadDuring(page: Page, button: string, address: RegExp): Promise<void> {
  await page.evaluate((pattern) => {
    const send = window.fetch;
    window.fetch = (url, options) =>
      send(url, options).then((response) =>
        options?.method === 'POST' && pattern.test(String(url))
          ? new Promise<never>(() => document.body.classList.add('arrived'))
          : response,
      );
  }, address);
  await click(page, button);
  await page.locator('.arrived').waitFor();
  await page.reload();
}

/** On the New project page: a team whose lead does not review. */
export async function leadTeam(page: Page): Promise<void> {
  await page.getByLabel('A team').check();
  await page.getByLabel('I will screen and extract too').uncheck();
}
