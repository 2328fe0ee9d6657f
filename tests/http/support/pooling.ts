// Reviews that are easy to pool wrongly, with what analysis.R and the checks must say of each.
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
  isSmd?: boolean;
  /** `variant|k|estimate` of each line of pooled.csv, and something else in that file. */
  plots: string[];
  note: RegExp;
  /** A changed setting of the script, and the plots with it. */
  setting?: { line: string; plots: string[] };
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
    plots: ['against Morphine|2|10.00', 'against Placebo|2|-10.00'],
    note: /not included: S2 n.d. \(MD, against Morphine\)/,
    setting: { line: 'SAME_ARMS <- list(Any = c("Placebo", "Morphine"))', plots: ['|4|0.00'] },
    findings: { mixedComparison: /^Pain\. Comparators: Placebo; Morphine\.$/ },
  },
  {
    name: 'a sham is not the drug',
    studies: [means({ Drug: 30, Sham: 2, Vehicle: 40 })],
    plots: ['Drug|1|-10.00', 'Sham|1|-38.00'],
    note: /"MD"/,
    findings: { mixedComparison: /^Pain\. Treatments: Drug; Sham\.$/ },
  },
  {
    name: 'a scale that runs the other way is reversed',
    isSmd: true,
    studies: twoScales({ scale: 'Comfort', direction: 'higher' }),
    plots: ['|4|0.70'],
    note: /S0 n.d.: sign reversed/,
    findings: { splitAnalysis: /in Comfort/ },
  },
  {
    name: 'another scale does not inherit the listed direction',
    isSmd: true,
    studies: twoScales({ scale: 'Comfort' }),
    plots: ['|2|-0.70'],
    note: /S1 n.d.: not pooled: the direction/,
    setting: { line: 'BETTER <- c(comfort = "higher")', plots: ['|4|0.70'] },
    findings: { splitAnalysis: /in Comfort/, unclearDirection: /^Pain\. No direction is stated for: Comfort\.$/ },
  },
  {
    name: 'mean differences with opposite directions stay apart',
    studies: twoScales({ direction: 'higher' }),
    plots: ['VAS, higher is better|2|7.00', 'VAS, lower is better|2|-7.00'],
    note: /not included/,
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
    plots: ['|3|3.29'],
    note: /S3 n.d.: not pooled: no events in either arm/,
    setting: { line: 'DICHOTOMOUS <- "RD"', plots: ['|6|0.00'] },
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
    plots: ['|1|9.32'],
    note: /arms combined/,
    findings: {},
  },
  {
    name: 'an arm with two comparators counts once in each plot',
    studies: [estimated({ estimateType: 'HR' }, ['0.80', '0.60', '1.07'], ['Placebo', 'Usual care'])],
    plots: ['against Placebo|1|0.80', 'against Usual care|1|0.80'],
    note: /,-0\.512\d+,0\.066\d+,/,
    setting: { line: 'SAME_ARMS <- list(Control = c("Placebo", "Usual care"))', plots: ['|0|'] },
    findings: { mixedComparison: /Comparators: Placebo; Usual care/ },
  },
  {
    name: 'an estimate at 3 months is named beside means at 12 weeks',
    studies: [
      means({ Drug: 30, Placebo: 40 }),
      estimated({ estimateType: 'MD' }, ['-8', '-12', '-4'], ['Placebo'], '3 months'),
    ],
    plots: ['|1|-10.00', '|1|-8.00'],
    note: /at another time, and not included: S1 n.d. \(3 months\)/,
    findings: { splitAnalysis: /12 weeks.*3 months/ },
  },
  {
    name: 'a risk difference in percent is converted, or left out without its unit',
    studies: [
      estimated({ estimateType: 'RD', scale: '%' }, ['-8', '-12', '-4']),
      estimated({ estimateType: 'RD' }, ['-8', '-12', '-4']),
    ],
    plots: ['|1|-0.08'],
    note: /,-0\.(12|119999)\d*,.*missing \(see left-out.csv\): S1/,
    findings: { leftOut: /percentage or a proportion/ },
  },
];
