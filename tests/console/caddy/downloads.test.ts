// Caddy before 2.8 ends a broken response as if it were complete.
import assert from 'node:assert/strict';
import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { Daemon } from '../../http/support/daemon.js';
import { pdf, upload } from '../../http/support/full_texts.js';
import { dataOf, evidencectl } from '../../http/support/integrity.js';
import { Review } from '../../http/support/review.js';
import { body } from '../../http/support/screening.js';
import { click, download, launch, sees, skip as noBrowser } from '../browser.js';
import { startProxy, type Fault } from './proxy.js';

const caddy = spawnSync('caddy', ['version'], { encoding: 'utf8' });
const skip = caddy.error ? 'needs caddy: sh deploy/bootstrap check-full' : noBrowser;
const report = pdf(3_000_000);
let daemon: Daemon,
  review: Review,
  proxy: Awaited<ReturnType<typeof startProxy>>,
  file: string,
  fault: Fault = 'none';

before(async () => {
  if (skip) return;
  daemon = await Daemon.start({ 'console-directory': 'web/dist' });
  review = await Review.ready(daemon, 400);
  file = (await body(upload(review, review.admin, review.studies[0]!, report, 'name=trial.pdf&kind=supplement'))).id;
  proxy = await startProxy(daemon.api, dataOf(daemon), () => fault);
});
after(() => {
  proxy?.stop();
  return daemon?.done();
});

test('evidencectl saves a whole download, and nothing of a cut or damaged one', { skip }, async () => {
  const output = `${dataOf(daemon)}/output`,
    token = `${dataOf(daemon)}/token`;
  writeFileSync(token, review.admin.token, { mode: 0o600 });
  const save = (verb: string) =>
    promisify(execFile)(
      evidencectl,
      [
        ...verb.split(' '),
        '--server',
        proxy.url,
        '--ca-file',
        proxy.certificate,
        '--token-file',
        token,
        '--project',
        review.project,
        '-o',
        output,
      ],
      { env: {} },
    );
  const references = Buffer.from((await review.admin.get(`${review.path}/exports/references.csv`)).text);
  for (const [verb, expected] of [
    ['export references', references],
    [`files download ${file}`, report],
  ] as const) {
    fault = 'none';
    await save(verb);
    assert.ok(readFileSync(output).equals(expected));
    rmSync(output);
    fault = 'cut';
    await assert.rejects(save(verb), { code: 1, stderr: /cut short/ });
    assert.ok(!existsSync(output));
  }
  if (/^v?2\.[0-7]\./.test(caddy.stdout))
    await assert.rejects(save('export review --files'), { stderr: /end mark is missing/ });
  fault = 'flip';
  await assert.rejects(save(`files download ${file}`), { code: 1, stderr: /SHA-256/ });
});

test('the console saves a whole download, and reports a cut or damaged one', { skip }, async (t) => {
  const browser = await launch(),
    page = await browser.newPage({ ignoreHTTPSErrors: true });
  t.after(() => browser.close());
  page.setDefaultTimeout(60_000);
  let saved = 0;
  page.on('download', () => saved++);
  const project = `${proxy.url}/app/#/projects/${review.project}`;
  fault = 'none';
  await page.goto(`${project}/studies/${review.studies[0]}?token=${review.admin.token}`);
  assert.ok((await download(page, page, 'More for this report › Download trial.pdf')) === report.toString());
  for (const [kind, message] of [
    ['cut', 'The download was cut short'],
    ['flip', 'trial.pdf is damaged'],
  ] as const) {
    fault = kind;
    await click(page, 'More for this report › Download trial.pdf');
    await sees(page, message);
  }
  fault = 'none';
  await page.goto(`${project}/exports`);
  await page.locator('summary', { hasText: 'Project' }).press('Enter');
  const row = page.locator('li, tr', { has: page.getByText('References', { exact: true }) });
  assert.equal((await download(page, row, 'CSV')).match(/Study \d+/g)?.length, 400);
  fault = 'cut';
  await click(row, 'CSV');
  await sees(page, 'The download was cut short');
  assert.equal(saved, 2);

  fault = 'none';
  await page.goto(`${proxy.compressingUrl}/app/#/projects/${review.project}/exports?token=${review.admin.token}`);
  await page.locator('summary', { hasText: 'Project' }).press('Enter');
  const response = page.waitForResponse(/references\.csv/);
  assert.equal((await download(page, row, 'CSV')).match(/Study \d+/g)?.length, 400);
  assert.equal((await response).headers()['content-encoding'], 'gzip');
  fault = 'cut';
  await click(row, 'CSV');
  await sees(page, 'The download was cut short');
  assert.equal(saved, 3);
});

test('curl fails if the daemon ends in the middle of a large table', { skip }, async () => {
  const large = await Review.create(daemon);
  const studies = Array.from({ length: 500 }, (_, at) => ({ title: `Trial ${at}`, abstract: '-'.repeat(15_000) }));
  for (let batch = 0; batch < 8; batch++) await large.addStudies(studies); // more than the sockets hold
  fault = 'none';
  const begin = async (version: string) => {
    const curl = spawn('curl', [
      ...['--silent', '--fail', '--noproxy', '*', version, '--cacert', proxy.certificate],
      ...['--header', `Authorization: Bearer ${large.admin.token}`, `${proxy.url}${large.path}/exports/references.csv`],
    ]);
    const closed = once(curl, 'close');
    await once(curl.stdout, 'readable');
    return { output: curl.stdout, closed };
  };
  const paused = await Promise.all(['--http1.1', '--http2'].map(begin));
  await daemon.kill();
  for (const { output, closed } of paused) {
    output.on('data', () => {});
    const [code] = await closed;
    assert.ok([18, 56, 92].includes(code), `curl ended with ${code}`); // a short body, or a reset
  }
});
