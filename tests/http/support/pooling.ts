// Reviews that are easy to pool wrongly, with what the checks must say of each.
// Their form is the outcomes template, with Pain listed on the scale VAS, where lower is better.
import { randomUUID } from 'node:crypto';
import type { Tree } from './results.js';

type Study = () => Tree;

export function study(
  outcome: Tree,
  time: string,
  names: string[],
  controls: number,
  rows: (ids: string[]) => Tree[],
): Study {
  return () => {
    const arms = names.map((arm, at) => ({ $id: randomUUID(), arm, control: at >= names.length - controls }));
    const result = { instances: rows(arms.map(({ $id }) => $id)).map((row) => ({ result: 'Result', ...row })) };
    return {
      design: 'parallel',
      arm: { instances: arms },
      outcome: { instances: [{ outcome: 'Pain', ...outcome, time: { instances: [{ time, result }] } }] },
    };
  };
}

/** The last arm is the control. */
export const trial = (outcome: Tree, arms: Record<string, Tree>): Study =>
  study(outcome, '12 weeks', Object.keys(arms), 1, (ids) =>
    Object.values(arms).map((row, at) => ({ ...row, resultArm: [ids[at]!] })),
  );

export const estimated = (
  outcome: Tree,
  [estimate, ciLower, ciUpper]: [string, string, string],
  controls = ['Placebo'],
  time = '12 weeks',
): Study =>
  study({ format: 'estimate', ...outcome }, time, ['Drug', ...controls], controls.length, ([drug, ...others]) =>
    others.map((id) => ({ estimate, ciLower, ciUpper, treatmentArm: [drug!], controlArm: [id] })),
  );

export const means = (arms: Record<string, number>, outcome: Tree = {}, sd = '10'): Study =>
  trial(
    { format: 'meanSd', ...outcome },
    Object.fromEntries(Object.entries(arms).map(([name, mean]) => [name, { mean: `${mean}`, sd, participants: 100 }])),
  );

const of = (events: number, participants: number) => ({ events, participants });
const counts = (Drug: Tree, Placebo: Tree) => trial({ format: 'events' }, { Drug, Placebo });
const twoScales = (other: Tree) =>
  [30, 31].flatMap((low) => [
    means({ Drug: low, Placebo: low + 7 }, { listed: 'pain' }),
    means({ Drug: low + 7, Placebo: low }, { listed: 'pain', ...other }),
  ]);

type Case = {
  name: string;
  studies: Study[];
  findings: Record<string, RegExp>;
};

export const CASES: Case[] = [
  {
    name: 'placebo and morphine are two comparisons',
    studies: [
      means({ Drug: 30, Placebo: 40 }),
      means({ Drug: 31, placebo: 41 }),
      means({ Drug: 30, Morphine: 20 }),
      means({ Drug: 31, Morphine: 21 }),
    ],
    findings: { mixedComparison: /^Pain\. Comparators: Placebo; Morphine\.$/ },
  },
  {
    name: 'a sham is not the drug',
    studies: [means({ Drug: 30, Sham: 2, Vehicle: 40 })],
    findings: { mixedComparison: /^Pain\. Treatments: Drug; Sham\.$/ },
  },
  {
    name: 'a scale that runs the other way is reversed',
    studies: twoScales({ scale: 'Comfort', direction: 'higher' }),
    findings: { splitAnalysis: /in Comfort/ },
  },
  {
    name: 'another scale does not inherit the listed direction',
    studies: twoScales({ scale: 'Comfort' }),
    findings: { splitAnalysis: /in Comfort/, unclearDirection: /^Pain\. No direction is stated for: Comfort\.$/ },
  },
  {
    name: 'mean differences with opposite directions stay apart',
    studies: twoScales({ direction: 'higher' }),
    findings: { unclearDirection: /^Pain\. Both directions are stated for: VAS\.$/ },
  },
  {
    name: 'trials without events say nothing about a ratio',
    studies: [
      [8, 200, 1],
      [10, 300, 2],
      [9, 240, 1],
      [0, 200, 0],
      [0, 300, 0],
      [0, 240, 0],
    ].map(([a, n, c]) => counts(of(a!, n!), of(c!, n! / 2))),
    findings: {},
  },
  {
    name: 'doses are combined before a zero cell is corrected',
    studies: [
      trial(
        { format: 'events' },
        {
          'Drug 1 mg': of(4, 100),
          'Drug 2mg': of(5, 100),
          'Drug (4 mg)': of(4, 100),
          'Drug, high dose': of(5, 100),
          Placebo: of(0, 100),
        },
      ),
    ],
    findings: {},
  },
  {
    name: 'an arm with two comparators counts once in each plot',
    studies: [estimated({ estimateType: 'HR' }, ['0.80', '0.60', '1.07'], ['Placebo', 'Usual care'])],
    findings: { mixedComparison: /Comparators: Placebo; Usual care/ },
  },
  {
    name: 'an estimate at 3 months is named beside means at 12 weeks',
    studies: [
      means({ Drug: 30, Placebo: 40 }),
      estimated({ estimateType: 'MD' }, ['-8', '-12', '-4'], ['Placebo'], '3 months'),
    ],
    findings: { splitAnalysis: /12 weeks.*3 months/ },
  },
  {
    name: 'a risk difference in percent is converted, or left out without its unit',
    studies: [
      estimated({ estimateType: 'RD', scale: '%' }, ['-8', '-12', '-4']),
      estimated({ estimateType: 'RD' }, ['-8', '-12', '-4']),
    ],
    findings: { leftOut: /percentage or a proportion/ },
  },
];
