import assert from 'node:assert/strict';
import { checked, confirmAccess, ctl, dataOf, restore } from '../support/integrity.js';
import { Review } from '../support/review.js';
import { body } from '../support/screening.js';
import { onMongoDB, stop, testUpgrade } from '../support/upgrade.js';

testUpgrade(
  'a backup of a release passes the check, and its audit log starts then',
  { from: ['0.1.0'], skip: onMongoDB },
  async ({ daemon }) => {
    const review = await Review.ready(daemon);
    await review.worked(await review.member('reviewer'), { screening: false });
    ctl(['backup', `${dataOf(daemon)}/backup`, '--control', daemon.control]);
    await stop(daemon);
    restore(daemon, 'backup');
    daemon.released = null;
    await daemon.restart();
    confirmAccess(daemon);
    assert.equal((await checked(review)).discontinuities.length, 1);
    await review.addStudies([{ title: 'New' }]);
    assert.equal((await body(review.admin.get(`${review.path}/audit-log`))).items.length, 1);
  },
);
