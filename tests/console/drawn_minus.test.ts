import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  followsDash,
  mayLackSign,
  showsMinus,
  showsStrayInk,
  stripAround,
} from '../../web/src/components/viewer/drawn-minus.js';
import type { Rectangle } from '../../web/src/rules/passage.js';
import { tokensOf } from '../../web/src/rules/printed/tokens.js';

const DIGIT: Rectangle = [3, 8, 12, 24],
  MINUS: Rectangle = [-19, 21, 17, 2];

/** The digit's box is at the origin, and 40 pixels high. */
function strip(marks: Rectangle[], ink = 0, paper = 255) {
  const [left, top, width, height] = stripAround([0, 0, 18, 40]).map(Math.round) as Rectangle;
  const isInk = (column: number, row: number) =>
    marks.some(([x, y, w, h]) => column >= x && column < x + w && row >= y && row < y + h);
  const data = new Uint8ClampedArray(4 * width * height).map((_, at) =>
    isInk(left + ((at >> 2) % width), top + Math.floor((at >> 2) / width)) ? ink : paper,
  );
  return { width, height, data };
}

test('only a short stroke at mid height, just before a number, is a minus', () => {
  const cases: [string, boolean, ...Rectangle[]][] = [
    ['minus', true, MINUS],
    ['hyphen', true, [-10, 23, 9, 3]],
    ['spaced', true, [-29, 21, 17, 2]],
    ['touching', true, [-14, 21, 17, 2]],
    ['above a rule', true, MINUS, [-199, 31, 300, 1]],
    ['nothing', false],
    ['speck', false, [-8, 21, 3, 3]],
    ['underscore', false, [-19, 31, 17, 2]],
    ['equals', false, [-19, 17, 17, 2], [-19, 25, 17, 2]],
    ['plus', false, MINUS, [-11, 13, 2, 18]],
    ['leader', false, [-199, 21, 197, 2]],
    ['touching a bracket', true, MINUS, [-23, 6, 4, 32]],
    ['narrow equals', false, [-19, 19, 17, 1], [-19, 24, 17, 1]],
    ['empty cell', false, [-55, 21, 17, 2]],
    ['in a word', false, [-35, 21, 10, 2], [-22, 14, 12, 18]],
    ['range', false, [18, 21, 17, 2], [38, 8, 12, 24]],
  ];
  for (const [name, expected, ...marks] of cases)
    for (const [ink, paper] of [
      [0, 255],
      [80, 180],
      [255, 40],
    ])
      assert.equal(showsMinus(strip([DIGIT, ...marks], ink, paper)), expected, name);
  assert.ok(
    showsMinus(
      strip([
        [1, 21, 17, 2],
        [21, 8, 12, 24],
      ]),
    ),
    "inside a scan's box",
  );
});

test('any flat mark in the blank before a number is asked about, unless the text has a character there', () => {
  const cases: [string, boolean, blank: number, ...Rectangle[]][] = [
    ['far', true, 9, [-95, 21, 17, 2]],
    ['thick', true, 9, [-22, 17, 17, 9]],
    ['high', true, 9, [-19, 12, 17, 2]],
    ['long', true, 9, [-52, 21, 48, 2]],
    ['after the dash of a range', true, 0.7, [-50, 21, 17, 2], MINUS],
    ['the dash of an empty cell', false, 1, [-60, 21, 17, 2]],
    ['a rule between columns', false, 9, [-20, 0, 2, 40]],
    ['dashes that lead to it', false, 9, [-70, 21, 9, 2], [-50, 21, 9, 2], [-30, 21, 9, 2]],
    ['nothing', false, 9],
  ];
  for (const [name, expected, blank, ...marks] of cases)
    assert.equal(showsStrayInk(strip([DIGIT, ...marks]), blank), expected, name);
  assert.ok(showsStrayInk(strip([DIGIT, MINUS], 210), 9), 'faint');
});

test('only plain numbers without a stored dash are examined', () => {
  const isExamined = (text: string) =>
    mayLackSign({ text, tokens: tokensOf(text) }, text.length - 1) && !followsDash(text, text.length - 1);
  assert.deepEqual(['−5', '1–5', '- 5', '\ufffd5', 'LD5', 'p < 5', '5', '(5', '–\t\t5'].filter(isExamined), [
    '5',
    '(5',
    '–\t\t5',
  ]);
  assert.ok(!mayLackSign({ text: '\ufffd5', tokens: tokensOf('\ufffd5') }, 0), 'a minus that is stored as a digit');
});
