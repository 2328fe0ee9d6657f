// findings.md: the checks, the hints, and why a result is not pooled or exported.
import { code, page, table } from './markdown';
import { requireKnown, type Row, rowsOf } from './sources';

const CHECKS = 'include/evidenced/domain/overview/checklist.def';
const HINTS = 'include/evidenced/synthesis/domain/results/hints.def';
const UNPOOLED = 'src/synthesis/domain/analysis/reasons.def';
const OMISSIONS = 'include/evidenced/synthesis/domain/results/omissions.def';

/** The daemon fills in the review's word for who was studied. */
const ofPeople = (text: string): string => text.replace(/\{subject(s?)\}/g, 'participant$1');

function commentedRowsOf(path: string): Row[] {
  const rows = rowsOf(path);
  const bare = rows.filter(({ comment }) => !comment).map(({ values }) => values[0]!);
  requireKnown(bare, [], `${path}: end these rows with a comment that says when they apply`);
  return rows;
}

function checks(): string {
  const rows = commentedRowsOf(CHECKS).map(({ values: [, kind, , title, effect], comment }) => [
    `${code(kind!)}: ${title!}`,
    comment,
    effect!,
  ]);
  return table(['Kind', 'Found when', 'Effect'], rows);
}

function hints(): string {
  const rows = commentedRowsOf(HINTS).map(({ values: [, cause, advice], comment }) => [
    `\`${cause}\``,
    comment,
    ofPeople(advice!),
  ]);
  return table(['Cause', 'Noticed when', 'The hint says'], rows);
}

function unpooled(): string {
  const rows = rowsOf(UNPOOLED).map(({ values: [, reason, isFinding, sentence], comment }) => [
    code(reason!),
    isFinding === 'true' ? 'Yes' : 'No',
    `${ofPeople(sentence!).replace(/:$/, ': …')} ${comment}`.trim(),
  ]);
  return table(['Reason', 'Listed by the checks', 'The study'], rows);
}

function omissions(): string {
  const rows = rowsOf(OMISSIONS).map(({ values: [, reason, sentence] }) => [code(reason!), ofPeople(sentence!)]);
  return table(['Reason', 'Cause'], rows);
}

export const findingsPage = (): string =>
  page('Findings and reasons', '`checklist.def`, `hints.def`, `reasons.def` and `omissions.def`', [
    '## Checks',
    'What `evidencectl checks` lists. An administrator can accept a finding with a reason, until its facts change.',
    checks(),
    '## Hints',
    'Numbers that are possible but look like a slip, listed as `likelySlip`. A robust z is the distance from the median of at most 60 other studies, allowing for their spread and for the row’s own standard error. Effects are compared at the same time point, and SDs in the same unit. Most rules need three other studies.',
    hints(),
    '## Reasons for not pooling',
    'Why an included study has no row in an analysis.',
    unpooled(),
    '## Left out of the exports',
    'The reasons in `left-out.csv`.',
    omissions(),
  ]);
