// From the Debian package to a team's first votes, by the commands in the README and docs/operating/hosting.md.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import {
  attach,
  card,
  click,
  clickMore,
  leadTeam,
  faults,
  launch,
  question,
  sees,
  skip,
  visit,
  passStartCard,
} from '../browser.js';
import { fillCredentials } from '../joining.js';
import { voteByKeys } from '../keyboard.js';
import { Machine } from './machine.js';

const SITE = 'reviews.localhost'; // Caddy certifies such names itself
const BACKUPS = '/var/lib/evidenced/backups';
const CTL = 'sudo -u evidenced EVIDENCED_DATA=/var/lib/evidenced evidencectl';
const TITLE = 'Nurse-led education for adults with asthma';

/** The line of a page that starts with these words. */
const documented = (page: string, start: string) =>
  readFileSync(page, 'utf8')
    .split('\n')
    .find((line) => line.startsWith(`    ${start}`))
    ?.trim()
    .replace('reviews.example.org', SITE) ?? assert.fail(`${page} lacks ${start}`);
const install = documented('README.md', 'sudo apt install'),
  setUp = documented('README.md', 'sudo evidenced-setup');

let machine: Machine, browser: Browser | undefined, link: string;
before(async () => {
  machine = await Machine.boot();
});
after(async () => {
  await browser?.close();
  await machine.halt();
});

const configuration = () => machine.output('find /etc/caddy /etc/evidenced -type f | sort | xargs sha256sum');
const daemonPid = () => machine.output('systemctl show -P MainPID evidenced');

function refused(command: string, message: RegExp): void {
  const earlier = configuration(),
    { status, stdout, stderr } = machine.run(command);
  assert.deepEqual([status, stdout], [1, ''], stderr);
  assert.match(stderr, message);
  assert.equal(configuration(), earlier);
}

async function open(url: string): Promise<Page> {
  const context = await browser!.newContext({ ignoreHTTPSErrors: true }); // curl checks the certificate
  context.setDefaultTimeout(60_000);
  context.on('weberror', (failure) => faults.push(String(failure.error().stack)));
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

test('the package installs, and starts nothing of its own', () => {
  assert.deepEqual(
    ['sudo apt install', 'sudo evidenced-setup'].map((start) => documented('docs/operating/hosting.md', start)),
    [install, setUp],
  );
  machine.output(install);
  assert.equal(
    machine.run('systemctl is-active evidenced evidenced-backup.timer caddy').stdout,
    'inactive\ninactive\nactive\n',
  );
});

test('a set-up that cannot succeed names the cause and changes nothing', () => {
  refused("evidenced-setup 'reviews.localhost {'", /is not a host name/);
  refused(`sudo -u nobody evidenced-setup ${SITE}`, /as root/);

  machine.output(
    `printf 'other.localhost {\\n respond "Another site"\\n}\\n' >>/etc/caddy/Caddyfile && systemctl reload caddy`,
  );
  refused('evidenced-setup other.localhost', /Caddy rejects .*other\.localhost/);

  machine.output(
    'systemd-run --unit=squatter -p Type=notify -E EVIDENCED_DATA=/tmp/squatter evidenced --drain-seconds 0',
  );
  refused(setUp, /in use[^]*evidenced.service did not start/);
  refused(`${setUp}:8080`, /in use[^]*another web server/);
  machine.output('systemctl stop squatter');
  assert.notEqual(machine.run('systemctl is-active evidenced').status, 0);
  assert.equal(machine.output('curl -fsSk https://other.localhost'), 'Another site');
});

test('one command serves HTTPS and prints a link, beside the sites that Caddy had', () => {
  link = machine.output(setUp);
  assert.match(link, /^https:\/\/reviews\.localhost\/app\/#\/\S+$/);
  const curl = 'curl -fsS --cacert /var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt';
  machine.output(`${curl} https://${SITE}/readyz`);
  assert.equal(machine.output(`${curl} https://other.localhost`), 'Another site');
  assert.equal(machine.output(`${curl} -w '%{redirect_url}' http://${SITE}/app/`), `https://${SITE}/app/`);
  assert.equal(
    machine.output('systemctl is-enabled evidenced evidenced-backup.timer caddy'),
    'enabled\nenabled\nenabled',
  );
});

test('three people join and vote', { skip }, async () => {
  browser = await launch();
  const ada = await open(link);
  await click(ada, 'Sign in');
  await ada.getByRole('link', { name: 'Server', exact: true }).waitFor();
  await click(ada, 'New project');
  await ada.getByLabel('Title of the review').fill('Asthma');
  await ada.getByLabel('Eligibility criteria').fill('Randomised trials.');
  await ada.getByLabel('Your name').fill('Ada');
  await leadTeam(ada);
  await click(ada, 'Create project');
  await visit(ada, 'Import');
  await attach(
    ada,
    'search.ris',
    [TITLE, 'Breathing exercises: a cohort study', 'Airway inflammation in mice']
      .map((title) => `TY  - JOUR\nTI  - ${title}\nER  - \n`)
      .join('\n'),
  );
  await click(ada, 'Check the file');
  await click(ada, 'Import 3 records');
  await card(ada, 'Finished').waitFor();

  // The lead decides to review after all.
  await visit(ada, 'Overview');
  await click(ada, 'add the Reviewer role');
  await clickMore(ada, 'Change roles');
  await question(ada, 'Roles of Ada').getByLabel('Reviewer', { exact: true }).check();
  await click(ada, 'Save roles');
  await question(ada, 'Roles of Ada').waitFor({ state: 'detached' });

  const team = [ada];
  for (const name of ['Ben', 'Cleo']) {
    await visit(ada, 'Team');
    await ada.reload();
    await click(ada, 'Create a link');
    const page = await open(await ada.getByLabel('Invitation link').inputValue());
    await page.getByLabel('Your name').fill(name);
    await fillCredentials(page, name);
    await click(page, 'Join the project');
    await card(page, 'Title and abstract').last().waitFor();
    team.push(page);
  }

  machine.output('systemctl restart evidenced'); // sessions outlast it
  for (const page of team) {
    await page.reload();
    await visit(page, 'Overview');
    await click(card(page, 'Title and abstract'), 'Screen studies');
    await passStartCard(page);
    const title = await page.locator('article h2').innerText();
    const [vote] = await Promise.all([
      page.waitForResponse((response) => response.url().endsWith('/decision')),
      voteByKeys(page, 'i'),
    ]);
    assert.ok(vote.ok(), await vote.text());
    await page.getByRole('heading', { name: title }).waitFor({ state: 'detached' });
  }
  await visit(ada, 'Team');
  for (const name of ['Ben', 'Cleo']) await sees(ada, name);
  assert.deepEqual(faults, []);
});

test('running it again prints a new link, and keeps the configuration and its edits', () => {
  const earlier = [configuration(), daemonPid()];
  assert.notEqual(machine.output(`evidenced-setup HTTPS://${SITE}:443/`), link);
  assert.deepEqual([configuration(), daemonPid()], earlier);

  machine.output("echo '# mine' >>/etc/caddy/evidenced.caddyfile");
  const edited = configuration();
  assert.match(machine.output(`${setUp} 2>&1`), /Keeping \/etc\/caddy\/evidenced.caddyfile/);
  assert.equal(configuration(), edited);
  refused('evidenced-setup moved.localhost', /set up for https:\/\/reviews.localhost.*--replace/);

  assert.match(
    machine.output('evidenced-setup --replace --local-certificate reviews.test:8443'),
    /^https:\/\/reviews\.test:8443\/app\//,
  );
  assert.equal(machine.output("grep -l '# mine' /etc/caddy/* | wc -l"), '1');
});

test('the timer backs up, keeps 14 days, and the backup restores', { skip }, () => {
  assert.match(machine.output('systemctl list-timers'), /evidenced-backup\.timer +evidenced-backup\.service/);
  const old = Array.from({ length: 15 }, (_, day) => `2020-01-${day + 10}T030000.000Z`),
    sameDay = '2020-01-24T120000.000Z';
  machine.output(
    `sudo -u evidenced mkdir -p ${[...old, sameDay, `${sameDay}.tmp`, 'mine'].map((name) => `${BACKUPS}/${name}`).join(' ')}`,
  );
  const backups = () => machine.output(`ls ${BACKUPS}`).split('\n'),
    earlier = backups();

  machine.output('systemctl stop evidenced');
  assert.notEqual(machine.run('systemctl start evidenced-backup').status, 0); // evidencectl retries for 60 seconds
  assert.deepEqual(backups(), earlier);

  machine.output('systemctl start evidenced');
  machine.output(documented('docs/operating/backups.md', 'sudo systemctl start evidenced-backup'));
  const newest = backups().at(-2)!;
  assert.deepEqual(backups(), [...old.slice(2), sameDay, newest, 'mine']);

  machine.output(`systemctl stop evidenced && mv /var/lib/evidenced/store /var/lib/evidenced/store-before
    sudo -u evidenced evidencectl restore ${BACKUPS}/${newest} --data /var/lib/evidenced && systemctl start evidenced`);
  assert.match(machine.output(`${CTL} project list`), /Asthma/);
});

test('removing the package stops its units and keeps the data', () => {
  machine.output('apt remove evidenced');
  assert.equal(
    machine.run('systemctl is-active evidenced evidenced-backup.timer caddy').stdout,
    'inactive\ninactive\nactive\n',
  );
  machine.output('test -e /var/lib/evidenced/store/CURRENT');
});
