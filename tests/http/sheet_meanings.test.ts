// Files that are easily misread give their right values, once a person has answered what she is asked.
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { type Answers, checkFile, contentOf, EXPECTED, withoutHeadings } from './support/sheet_files.js';

interface Case {
  /** What the person answers if she is asked, by a question's id or its part before the colon. */
  answers?: Answers;
  /** The file is also imported with meaningless headings in the place of these. */
  qualifying?: string[];
  /** What she then answers too. */
  renamedAnswers?: Answers;
}

const FILES: Record<string, Case> = {
  'arms-described.csv': { answers: { arms: 'together' } },
  'baseline-rows.csv': { answers: { 'column:2': 'score', scales: 'MD' }, qualifying: ['Kind of value'] },
  'code-for-missing.csv': { answers: { code: 'missing', scales: 'MD' } },
  'direction-by-row.csv': {
    answers: { 'column:3': 'direction', 'value:3:yes': 'higher', 'value:3:no': 'lower', scales: 'SMD' },
    qualifying: ['Unit', 'Higher is better'],
    renamedAnswers: { 'column:2': 'unit' },
  },
  'equal-control-counts.csv': { answers: { 'column:2': 'outcome' }, qualifying: ['Adverse event'] },
  'instruments.csv': { answers: { 'column:2': 'unit', scales: 'SMD' }, qualifying: ['Instrument'] },
  'marked-as-left-out.csv': {
    answers: { 'column:6': 'exclusion', 'column:7': 'characteristic', 'value:6:Yes': 'keep', 'value:6:No': 'leaveOut' },
    qualifying: ['Include in analysis', 'Reason for exclusion'],
  },
  'one-row-reversed.csv': { answers: { control: 'Placebo' } },
  'outcome-type.csv': { answers: { 'column:2': 'outcome' }, qualifying: ['Outcome type'] },
  'spread-by-row.csv': { answers: { 'column:8': 'spreadKind', scales: 'MD' }, qualifying: ['Spread type'] },
  'time-unit.csv': { answers: { 'column:3': 'timeUnit' }, qualifying: ['Time', 'Time unit'] },
  'unnamed-scales.csv': { answers: { scales: 'SMD' } },
  'variance-type.csv': { answers: { 'column:8': 'spreadKind', scales: 'MD' }, qualifying: ['Variance type'] },
  'placeholder-labels.zip': {},
  'plain.csv': { answers: { scales: 'MD' }, qualifying: ['Instrument'] },
  'applicability.csv': {
    answers: { 'column:8': 'characteristic' },
    qualifying: ['Selection (applicability)', 'Index test (applicability)'],
    renamedAnswers: { ratings: 'other' },
  },
  'corrected-columns.csv': { answers: { scales: 'MD' } },
  'counts-and-hazard-ratios.csv': {},
  'fisher-z.csv': { qualifying: ['Fisher z'] },
  'footnote-mark.xlsx': {},
  'hidden-row.xlsx': { answers: { hidden: 'skip' } },
  'limits-as-effects.csv': { qualifying: ['SMD_lc', 'SMD_uc'] },
  'mean-not-named.csv': { answers: { scales: 'MD' } },
  'numbered-names.csv': {},
  'one-column-of-bias.csv': { qualifying: ['Risk of bias'], renamedAnswers: { ratings: 'risk' } },
  'overall-quality.csv': {
    answers: { 'column:8': 'characteristic' },
    qualifying: ['Overall quality'],
    renamedAnswers: { ratings: 'other' },
  },
  'ratio-of-means.rm5': {},
  'revman-table.csv': {},
  'stacked-tables.csv': { answers: { scales: 'MD' } },
  'struck-out-number.xlsx': {},
  'very-high-risk.csv': {},
  'weight-as-outcome.csv': { answers: { scales: 'MD' } },
  'risk-difference-of-zeros.rm5': {},
  'three-arms.csv': { answers: { 'column:2': 'characteristic' } },
  'row-for-each-arm.csv': { answers: { control: 'Usual care' } },
  'template-columns.csv': {},
  'arms-side-by-side.csv': { answers: { scales: 'MD' } },
  'decimal-commas.csv': { answers: { scales: 'MD' } },
  'hazard-ratios.csv': {},
  'same-headings-twice.csv': { answers: { scales: 'MD' } },
  'two-estimates-on-two-sheets.xlsx': {},
  'fifth-column-matters.csv': { answers: { 'column:9': 'outcome', column: 'characteristic' } },
  'cells-a-to-d.csv': {},
  'borrowed-limits.csv': {},
  'entered-twice.csv': { answers: { twice: 'skip', suffixes: 'apart' } },
  'y-for-yes.csv': {},
  'own-effects.csv': { answers: { scales: 'MD', both: 'arms' } },
  'prevalence-and-strata.csv': { answers: { control: 'non' } },
  'divided-control.csv': { answers: { scales: 'MD' } },
  'proportion-and-size.csv': { answers: { proportion: 'fraction' } },
  'effect-and-sizes.csv': {},
  'task-pairs-the-arms.csv': {
    answers: { 'column:2': 'characteristic', scales: 'SMD', repeats: 'effects', describedPairs: 'pairs' },
  },
  'first-task-of-each-arm.csv': {
    answers: { 'column:2': 'characteristic', scales: 'SMD', repeats: 'first', describedPairs: 'pairs' },
  },
  'tidy.csv': {},
};

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

for (const [name, { answers, qualifying, renamedAnswers }] of Object.entries(FILES)) {
  test(`${name}: ${EXPECTED[name]!.why}`, () => checkFile(daemon, name, contentOf(name), answers));
  if (qualifying)
    test(`${name} gives the same under meaningless headings`, () =>
      checkFile(daemon, name, withoutHeadings(name, qualifying), { ...answers, ...renamedAnswers }));
}
