import { asOperator } from './caller.js';
import type { Daemon } from './daemon.js';
import { body } from './screening.js';

/** On MongoDB a daemon learns of the activation a moment after the response, so this waits for its log. */
export async function activate(daemon: Daemon): Promise<void> {
  const logged = daemon.logged('upgrade-activated');
  await body(asOperator(daemon, 'POST', '/v1/operator/upgrade/activation'));
  await logged;
}
