// Only the previous release runs beside this one, so no code may serve an older level.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { floor, level, levelOf, releases } from './support/upgrade.js';

const header = readFileSync('include/evidenced/records/level.h', 'utf8');
const valueOf = (name: string) => Number(new RegExp(`\\b${name} = (\\d+)`).exec(header)?.[1]);

test('the floor is the level of the previous release', () => {
  assert.equal(valueOf('EVD_RECORDS_FLOOR'), levelOf(releases.at(-1)!));
  assert.deepEqual([valueOf('EVD_RECORDS_FLOOR'), valueOf('EVD_RECORDS_LEVEL')], [floor, level]);
});

test('no level constant is at or below the floor', () => {
  const names = header.match(/\bEVD_LEVEL_\w+/g) ?? [];
  const needless = names.filter((name) => !(valueOf(name) > valueOf('EVD_RECORDS_FLOOR')));
  assert.deepEqual(needless, [], 'delete these, with the code that only they need');
});
