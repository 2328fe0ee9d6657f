// A daemon with built-in sign-in, and its owner's project.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import type { TestContext } from 'node:test';
import { Browser, operatorLink, ORIGIN } from './browser.js';
import type { Reply } from './caller.js';
import { Daemon } from './daemon.js';
import { body } from './screening.js';

export async function start(context: TestContext, options: Record<string, string> = {}) {
  const daemon = await Daemon.start({ 'sign-in-url': ORIGIN, ...options });
  context.after(() => daemon.done());
  return daemon;
}

export async function startTeam(context: TestContext) {
  const daemon = await start(context),
    ada = await Browser.signedIn(daemon, await operatorLink(daemon));
  const project = `/v1/projects/${(await body(ada.ask('POST', '/v1/projects', { name: 'Asthma' }))).id}`;
  async function invite() {
    const secret = randomUUID();
    await body(ada.ask('POST', `${project}/invitations`, { secret, roles: ['reviewer'] }));
    return secret;
  }
  const signUp = (browser: Browser, secret: string, details = {}) =>
    browser.ask('POST', `${project}/sign-up`, { secret, device: 'Phone of Bob', ...details });
  return { daemon, ada, project, invite, signUp };
}

export async function refused(asked: Promise<Reply>, detail: RegExp): Promise<void> {
  const { problem, headers, text } = await asked;
  assert.equal(problem.outcome, 'Refused', text);
  assert.match(problem.detail, detail);
  assert.equal(headers.get('set-cookie'), null);
}
