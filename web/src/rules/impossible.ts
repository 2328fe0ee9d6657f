// Numbers that cannot be true. The effect table leaves out the same ones (src/synthesis/domain/results/result.c), and
// tests/console/impossible.test.ts runs one table of cases on both.
import type { Subjects } from './subjects';
import type { Question } from './tree';

export type Measure = NonNullable<Question['measures']>;

/** One result. A missing number is NaN, for which every comparison is false. */
export type Result = {
  number: (measure: Measure) => number;
  isRatio: boolean;
  isProportion: boolean;
  subjects: Subjects;
};

type Rule = (value: number, result: Result) => string | false;

const DIAGNOSTIC: Measure[] = ['truePositives', 'falsePositives', 'falseNegatives', 'trueNegatives'];
const QUANTILES: Measure[] = ['minimum', 'q1', 'median', 'q3', 'maximum'];

const count: Rule = (value) => value < 0 && 'The number of events cannot be negative.';

const atMostParticipants: Rule = (value, { number, subjects }) => {
  const participants = number('participants');
  return (
    participants > 0 &&
    value > participants &&
    `There are more events (${value}) than ${subjects.many} (${participants}).`
  );
};

const wholeForEvents: Rule = (value, { number, subjects }) =>
  value % 1 > 0 && (number('events') >= 0 || number('cases') >= 0) && `Events need a whole number of ${subjects.many}.`;

const notNegative =
  (name: string): Rule =>
  (value) =>
    value < 0 && `A ${name} cannot be negative.`;

const isOfOne = ({ number }: Result) => number('participants') === 1 && Number.isNaN(number('estimate'));

/** Only doubtful, so the effect table keeps it. */
const spreadOfOne =
  (name: string): Rule =>
  (_, result) =>
    isOfOne(result) && `One ${result.subjects.one} has no ${name}. Check n, unless a shared control was divided.`;

const intervalOfOne: Rule = (_, result) =>
  isOfOne(result) && `A confidence interval needs at least two ${result.subjects.many}.`;

const positiveRatio: Rule = (value, { isRatio }) => isRatio && value <= 0 && 'A ratio must be above zero.';

const withinOne: Rule = (value, { isProportion }) =>
  isProportion &&
  Math.abs(value) > 1 &&
  'A risk difference is between −1 and 1. For a percentage, enter “%” as the unit.';

const insideInterval: Rule = (value, { number }) =>
  (value < number('ciLower') || value > number('ciUpper')) && 'This is outside its confidence interval.';

const ordered =
  (measure: Measure): Rule =>
  (value, { number }) =>
    QUANTILES.slice(0, QUANTILES.indexOf(measure)).some((lower) => number(lower) > value) &&
    'The minimum, Q1, median, Q3 and maximum must be in rising order.';

const RULES: Partial<Record<Measure, Rule[]>> = {
  participants: [(value, { subjects }) => value < 1 && `There must be at least one ${subjects.one}.`, wholeForEvents],
  events: [count, atMostParticipants],
  cases: [count, (value, result) => Number.isNaN(result.number('personTime')) && atMostParticipants(value, result)],
  eventCount: [count],
  personTime: [(value) => value <= 0 && 'Person-time must be above zero.'],
  mean: [insideInterval],
  sd: [notNegative('standard deviation'), spreadOfOne('standard deviation')],
  se: [
    withinOne,
    notNegative('standard error'),
    spreadOfOne('standard error'),
    (value, { number }) => value === 0 && !Number.isNaN(number('estimate')) && 'This standard error cannot be zero.',
  ],
  estimate: [positiveRatio, withinOne, insideInterval],
  ciLower: [positiveRatio, withinOne, intervalOfOne],
  ciUpper: [
    withinOne,
    (value, { number }) => value <= number('ciLower') && 'The upper limit must be above the lower one.',
  ],
  ciLevel: [(value) => (value < 50 || value >= 100) && 'Give the confidence level in percent, such as 90.'],
  ...Object.fromEntries(QUANTILES.map((measure) => [measure, [ordered(measure)]])),
  correlation: [(value) => Math.abs(value) > 1 && 'A correlation is between −1 and 1.'],
  ...Object.fromEntries(DIAGNOSTIC.map((measure) => [measure, [notNegative('count')]])),
  trueNegatives: [
    notNegative('count'),
    (_, { number, subjects }) =>
      DIAGNOSTIC.every((cell) => number(cell) === 0) && `There must be at least one ${subjects.one}.`,
  ],
};

/** A sentence for the reviewer, if the value cannot be true. */
export const impossibility = (measure: Measure, value: number, result: Result): string | undefined =>
  RULES[measure]?.map((rule) => rule(value, result)).find(Boolean) || undefined;
