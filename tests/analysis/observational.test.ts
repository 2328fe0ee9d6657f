// analysis.R on observational studies.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseRecords } from '../http/support/csv.js';
import {
  ADJUSTED,
  COHORTS,
  counts,
  CRUDE,
  ESTIMATE_QUESTIONS,
  estimates,
  study,
} from '../http/support/observational.js';
import { skip } from './r.js';
import { analysed, extract } from './reviews.js';

test('analysis.R pools neither of a crude and an adjusted estimate, and names covariates', { skip }, async () => {
  const review = await extract([study('cohort', estimates('OR', CRUDE, ADJUSTED)), COHORTS[1]!], ESTIMATE_QUESTIONS);
  const [{ k, estimate, notes }] = parseRecords(await analysed(review)) as [Record<string, string>];
  assert.deepEqual([k, Math.exp(Number(estimate)).toFixed(2)], ['1', '1.60']);
  assert.match(notes!, /S0.*not pooled: estimates with different covariates/);
  assert.match(notes!, /S1 n\.d\. is adjusted for: age/);
});

test('analysis.R takes only an odds ratio from the counts of a case-control study', { skip }, async () => {
  const review = await extract([study('caseControl', counts([30, 100], [20, 100]))], ESTIMATE_QUESTIONS);
  assert.match(await analysed(review), /the counts of a case-control study give only an odds ratio/);
  const asOdds = (script: string) => script.replace('DICHOTOMOUS <- "RR"', 'DICHOTOMOUS <- "OR"');
  const [pooled] = parseRecords(await analysed(review, asOdds));
  assert.equal(Math.exp(Number(pooled!['estimate'])).toFixed(2), '1.71');
});
