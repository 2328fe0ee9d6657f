import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { Browser, operatorLink, ORIGIN } from '../support/browser.js';
import { body } from '../support/screening.js';
import { since, stop, testUpgrade, upgrade } from '../support/upgrade.js';

testUpgrade(
  'cookies, links and invitations keep working, and their accounts take passwords',
  { from: since('0.3.0') },
  async ({ daemon }) => {
    const offerSignIn = () => stop(daemon).then(() => daemon.restart({}, { 'sign-in-url': ORIGIN }));
    await offerSignIn();
    const ada = await Browser.signedIn(daemon, await operatorLink(daemon)),
      links = [await ada.deviceLink(), await operatorLink(daemon)];
    const project = `/v1/projects/${(await body(ada.ask('POST', '/v1/projects', { name: 'Asthma' }))).id}`,
      secret = randomUUID();
    await body(ada.ask('POST', `${project}/invitations`, { secret, roles: ['reviewer'] }));
    await upgrade(daemon);
    await offerSignIn();

    const credentials = { signInName: 'ada', password: 'a few unrelated words' };
    await body(ada.fetchToken());
    await body(ada.ask('PUT', '/v1/me/sign-in/password', credentials));
    for (const link of links) assert.equal((await Browser.signedIn(daemon, link)).id, ada.id);
    assert.equal(
      (await body(new Browser(daemon).ask('POST', '/v1/sign-in/password', credentials))).investigatorId,
      ada.id,
    );
    await body(new Browser(daemon).ask('POST', `${project}/sign-up`, { ...credentials, signInName: 'bob', secret }));
  },
);
