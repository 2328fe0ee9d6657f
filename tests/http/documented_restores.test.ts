// Each restore of the manual, as it is written there, through to signing in.
import assert from 'node:assert/strict';
import { cpSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { test } from 'node:test';
import { Browser } from './support/browser.js';
import { confirmAccess, ctl, dataOf } from './support/integrity.js';
import { body } from './support/screening.js';
import { startTeam } from './support/sign_in.js';
import { onMongoDB, stop } from './support/upgrade.js';

const PASSWORD = 'correct horse battery';
const DISABLED = 409,
  NO_MEMBER = 404;

/** The words after `evidencectl` of the page's command that begins so, with this test's paths. */
function documented(page: string, beginning: string, data: string): string[] {
  const lines = readFileSync(`docs/operating/${page}`, 'utf8').split('\n');
  const line = lines.find((one) => one.startsWith('    ') && one.includes(`evidencectl ${beginning}`))!;
  return line
    .split('evidencectl ')[1]!
    .replace('--config /etc/evidenced/evidenced.conf', '--data DATA')
    .replace('/backups/BACKUP', '/backup')
    .replace(/DATA|\/var\/lib\/evidenced/g, data)
    .split(' ');
}

const renamesStore = (name: string) => (data: string) => renameSync(`${data}/store`, `${data}/${name}`);

const restores = [
  { name: 'a backup', page: 'backups.md', command: 'restore /var', prepare: renamesStore('store-old'), isHeld: false },
  {
    name: 'a backup on a new machine',
    page: 'backups.md',
    command: 'restore /var',
    prepare: (data: string) =>
      ['store', 'access-losses'].forEach((name) => rmSync(`${data}/${name}`, { recursive: true })),
    isHeld: true,
  },
  {
    name: 'a disk snapshot',
    page: 'backups.md',
    command: 'store restored',
    prepare: (data: string) => {
      renamesStore('replaced')(data);
      cpSync(`${data}/replaced`, `${data}/store`, { recursive: true });
    },
    isHeld: true,
  },
  {
    name: 'a damaged log',
    page: 'operating.md',
    command: 'restore DATA/damaged',
    prepare: renamesStore('damaged'),
    isHeld: false,
  },
  {
    name: 'a store that was ahead',
    page: 'operating.md',
    command: 'restore DATA/ahead',
    prepare: renamesStore('ahead'),
    isHeld: false,
  },
  { name: 'MongoDB', page: 'mongodb.md', command: 'store restored', prepare: () => {}, isHeld: true },
];

for (const { name, page, command, prepare, isHeld } of restores)
  test(
    `after the restore of ${name}, a member signs in, and a removed one reads nothing`,
    { skip: onMongoDB !== (page === 'mongodb.md') && 'it is for the other store' },
    async (context) => {
      const { daemon, ada, project, invite, signUp } = await startTeam(context);
      const data = dataOf(daemon);
      const control = (...words: string[]) => ctl([...words, '--control', daemon.control]);
      const join = async (signInName: string): Promise<string> =>
        (await body(signUp(new Browser(daemon), await invite(), { name: signInName, signInName, password: PASSWORD })))
          .investigatorId;
      async function statusOf(signInName: string, path: string): Promise<number> {
        const browser = new Browser(daemon);
        const { status } = await browser.ask('POST', '/v1/sign-in/password', { signInName, password: PASSWORD });
        if (status !== 200) return status;
        await body(browser.fetchToken());
        return (await browser.ask('GET', path)).status;
      }
      await join('bob');
      const eve = await join('eve');
      if (!onMongoDB) control('backup', `${data}/backup`);
      await body(ada.ask('POST', `${project}/members`, { investigatorId: eve, roles: [] }));
      await stop(daemon);

      prepare(data);
      ctl(documented(page, command, data), 0, { EVIDENCED_STORE: daemon.store });
      await daemon.restart();
      if (isHeld) {
        assert.deepEqual([await statusOf('bob', project), await statusOf('eve', project)], [503, 503]);
        control('person', 'disable', eve, '--force');
        confirmAccess(daemon);
      }
      assert.equal(await statusOf('bob', project), 200);
      assert.equal(await statusOf('eve', project), isHeld || command === 'restore /var' ? DISABLED : NO_MEMBER);
    },
  );
