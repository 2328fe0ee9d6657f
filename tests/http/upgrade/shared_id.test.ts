import assert from 'node:assert/strict';
import { Caller } from '../support/caller.js';
import { deleteProject, dump, load } from '../support/dump.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade } from '../support/upgrade.js';

/** The id that evidenced-local up to 0.4.0 gave its user on every computer. */
const SHARED = '6b39d944-3733-8913-930e-0e8b9f2c9c26';

testUpgrade(
  'a dump with the shared local id loads only if it is told who that is',
  { from: ['0.4.0'] },
  async ({ daemon }) => {
    const review = await Review.create(daemon);
    await body(review.admin.post(`${review.path}/members`, { investigatorId: SHARED, roles: ['reviewer'] }));
    const file = dump(review);
    await upgrade(daemon);
    deleteProject(review);

    assert.match(load(daemon, file, 3, '--keep-members'), /all sign in with the same id/);
    const ada = new Caller(daemon);
    load(daemon, file, 0, '--keep-members', '--member', `${SHARED}=${ada.id}`);
    assert.deepEqual((await body(ada.get('/v1/projects'))).items[0].roles, ['reviewer']);
  },
);
