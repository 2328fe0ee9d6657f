// What a review's reports say, with ids in place of labels. Two reviews that differ only in their labels give the same.
import type { Schemas } from './caller.js';
import { parseRecords } from './csv.js';
import { summaryOf } from './grade.js';
import type { LabelledReview } from './labelled_review.js';
import { sidesOf } from './meaning.js';
import { outsideResult } from './outside.js';
import { exported } from './results.js';

/** These are about the names themselves. */
export const FINDINGS_OF_NAMES = ['unclearName', 'mixedComparison', 'splitAnalysis'];

/** The order of a sum may follow the labels, and changes its last digits. */
const rounded = (number?: string) => number && Number(number).toPrecision(6);
const fitOf = (fit?: Schemas['AnalysisFit']) => [fit?.estimate, fit?.interval.lower, fit?.interval.upper].map(rounded);

/** A line for each fact, by the report that states it. */
export type Reports = Record<string, string[]>;
type Lines = unknown[][];

async function plotOf(made: LabelledReview, id: string): Promise<Lines> {
  const result: Schemas['AnalysisResult'] = await made.get(`analyses/${id}/result`);
  const { name, outcomes, unit } = result.analysis.definition;
  return [
    ['definition', name, outcomes, unit],
    ['total', fitOf(result.pooled), result.better, result.event, result.unconfirmed, sidesOf(result)],
    ['regression', rounded(result.regression?.test?.p)],
    ...result.subgroups.map(({ name, pooled }) => ['subgroup', name, fitOf(pooled)]),
    ...result.rows.map(({ label, subgroup, estimate, riskOfBias }) => [label, subgroup, rounded(estimate), riskOfBias]),
    // Whether an outcome was sought depends on when it was listed.
    ...result.studies.map(({ label, reason }) => [label, reason === 'notSought' ? 'notReported' : reason]),
  ];
}

async function effectsOf({ review, arms }: LabelledReview): Promise<Lines> {
  return parseRecords(await exported(review, 'effects.csv')).map(({ study_id, treatment, control, ...row }) => {
    const roles = Object.entries(arms[review.studies.indexOf(study_id!)]!.final);
    const roleOf = (arm?: string) => roles.find(([, name]) => name === arm)?.[0] ?? arm;
    return [...Object.values(row).filter((cell) => cell !== ''), roleOf(treatment), roleOf(control)];
  });
}

async function judgementsOf({ review }: LabelledReview): Promise<Lines> {
  return parseRecords(await exported(review, 'risk-of-bias.csv')).map((row) => Object.values(row));
}

async function summaryLinesOf({ review }: LabelledReview): Promise<Lines> {
  return (await summaryOf(review)).tables[0]!.rows.map((row) => [
    ...[row.outcome, row.state, row.problem, row.studyCount, rounded(row.pooled?.estimate)],
    ...[row.certainty, row.conclusion?.direction, row.conclusion?.size, row.statement],
  ]);
}

async function outsideResultsOf({ review, outsideResults }: LabelledReview): Promise<Lines> {
  const results = await Promise.all(outsideResults.map((id) => outsideResult(review, id)));
  return results.map(({ outside }, at) => [at, outside!.outdated ? 'outdated' : 'current']);
}

/** Since the newest version. */
async function changesOf(made: LabelledReview): Promise<Lines> {
  const changes: Schemas['ReviewChanges'] = await made.get(`versions/${made.versions.at(-1)}/changes`);
  return [
    ...changes.added.map(({ label }) => ['added', label]),
    ...changes.dropped.map(({ label }) => ['dropped', label]),
    ...changes.corrections.map((each) => ['corrected', each.studyLabel, each.before?.value, each.after?.value]),
    ...changes.analyses.map(({ analysisId, status, warning, steps }) => [
      `analysis ${Object.values(made.analyses).indexOf(analysisId)}`,
      ...[status, warning, steps.map(({ kind, totals }) => [kind, fitOf(totals.pooled)])],
    ]),
    ...changes.ratings.map(({ before, after, outdated }) => ['rating', before, after, outdated]),
    ...(changes.conclusions ?? []).map(({ parts }) => ['conclusion', parts]),
    ...(changes.syntheses ?? []).map(({ status }) => ['synthesis', status]),
    ...(changes.appraisals ?? []).map((sentence) => ['appraisal', sentence]),
  ];
}

async function findingsOf(made: LabelledReview): Promise<Lines> {
  const { findings }: Schemas['ReviewChecks'] = await made.get('checks');
  const found = findings
    .filter(({ kind }) => !FINDINGS_OF_NAMES.includes(kind))
    .flatMap(({ kind, studies }) => [kind, ...studies.map(({ label }) => `${kind} of ${label}`)]);
  return [...new Set(found)].map((each) => [each]);
}

export async function reportsOf(made: LabelledReview): Promise<Reports> {
  const reading: Record<string, Promise<Lines>> = {
    'effects.csv': effectsOf(made),
    'risk-of-bias.csv': judgementsOf(made),
    'summary of findings': summaryLinesOf(made),
    'outside results': outsideResultsOf(made),
    changes: changesOf(made),
    findings: findingsOf(made),
  };
  for (const [name, id] of Object.entries(made.analyses)) reading[`plot of ${name}`] = plotOf(made, id);

  const read = await Promise.all(Object.values(reading));
  const printed = (lines: Lines) => lines.map((line) => made.labels.masked(line.join(' | '))).sort();
  return Object.fromEntries(Object.keys(reading).map((name, at) => [name, printed(read[at]!)]));
}
