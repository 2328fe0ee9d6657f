import { spawnSync } from 'node:child_process';
import { after, before } from 'node:test';
import { testCompression } from '../../http/support/compression.js';
import { Daemon } from '../../http/support/daemon.js';
import { dataOf } from '../../http/support/integrity.js';
import { Review } from '../../http/support/review.js';
import { startProxy } from './proxy.js';

const skip = spawnSync('caddy', ['version']).error !== undefined && 'needs caddy: sh deploy/bootstrap check-full';
let daemon: Daemon, review: Review, proxy: Awaited<ReturnType<typeof startProxy>>;

before(async () => {
  if (skip) return;
  daemon = await Daemon.start({ 'console-directory': 'web/dist' });
  review = await Review.create(daemon);
  await review.addForm({ target: 2 }, [{ id: 'notes', label: 'Notes', kind: 'text', maxLength: 20000 }]);
  await review.addStudies(Array.from({ length: 60 }, (_, i) => ({ title: `Study ${i}` })));
  proxy = await startProxy(daemon.api, dataOf(daemon), () => 'none');
});
after(() => {
  proxy?.stop();
  return daemon?.done();
});

testCompression(skip, () => ({ ...proxy, review }));
