// Figures that 0.7.0 accepted and this build does not show, and those that 0.7.0 could not read.
import assert from 'node:assert/strict';
import { everywhere, findingsOfKind, leftOutOf } from '../support/left_out.js';
import { reviewOf } from '../support/outcome-form.js';
import { NETWORK, outsideResult, paddedPng, undecodablePng, withFigure } from '../support/outside.js';
import { body } from '../support/screening.js';
import { testUpgrade, upgrade, verified } from '../support/upgrade.js';

const MIB = 2 ** 20;

testUpgrade('a figure that cannot be decoded is left out and named', { from: ['0.7.0'] }, async ({ daemon }) => {
  const review = await reviewOf(daemon, NETWORK);
  const id = await withFigure(review, 'Damaged', undecodablePng());
  await upgrade(daemon);
  const reason = 'This image is damaged or cut short.';
  assert.deepEqual(await leftOutOf(review), everywhere(`the figure of “Damaged”. ${reason}`));
  assert.equal(
    (await findingsOfKind(review, 'figureLeftOut'))[0]?.detail,
    `Damaged: ${reason} Save the figure again, as PNG.`,
  );
  assert.equal((await outsideResult(review, id)).outside!.figureLeftOut, reason);
  await verified(review);
});

testUpgrade('twelve figures of 2 MiB are shown, and a thirteenth is named', { from: ['0.7.0'] }, async ({ daemon }) => {
  const review = await reviewOf(daemon, NETWORK);
  const file = paddedPng(2 * MIB, 1);
  for (let at = 1; at <= 13; at++) await withFigure(review, `Plot ${at}`, file);
  const markdown = `${review.path}/exports/manuscript.md`;
  await review.admin.refused('SizeLimitExceeded', 'GET', markdown);
  await upgrade(daemon);
  const gaps = (await review.admin.get(markdown)).text.match(/Left out: .*?MiB/g);
  assert.deepEqual(gaps, ['Left out: the figure of “Plot 13”. A manuscript shows at most 24 MiB']);
  await body(review.admin.post(`${review.path}/versions`, { name: 'Published' }));
});
