// One untidy review, done twice: its lead works once in the console, and once through the API with required members only.
import assert from 'node:assert/strict';
import type { Schemas } from '../http/support/caller.js';
import { parseRecords } from '../http/support/csv.js';
import { read } from '../http/support/publishing.js';
import { body } from '../http/support/screening.js';
import { setUpStories, story } from './stories.js';
import { apiLead } from './twice/api_lead.js';
import { consoleLead } from './twice/console_lead.js';
import { EMBASE, MEDLINE, TRIALS, Untidy, type Lead } from './twice/untidy.js';

setUpStories();

const EXPORTS = [
  'decisions.csv',
  'screening.csv',
  'references.csv',
  'included-studies.csv',
  'excluded-studies.csv',
  'methods.txt',
];
const FORM_EXPORTS = ['effects.csv', 'answers-long.csv?gold=true'];

/** Ids and times differ between any two projects, and so does the order of rows and columns that follows from ids. */
function comparable(text: string, name: string): string[] {
  const masked = text
    .replace(/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g, 'ID')
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z|\d+ \w+ \d{4}/g, 'TIME');
  if (!name.includes('.csv')) return masked.split('\n');
  return parseRecords(masked)
    .map((row) => JSON.stringify(Object.entries(row).sort()))
    .sort();
}

async function work(untidy: Untidy, lead: Lead) {
  await lead.createReview();
  const ben = await untidy.addPartner();
  const { review } = untidy;
  for (const search of [MEDLINE, EMBASE, MEDLINE]) await lead.importSearch(search);
  await untidy.readStudies();

  for (const stage of ['Title and abstract', 'Full text'] as const) {
    await lead.screen(stage);
    await untidy.screen(ben, stage);
  }
  for (const trial of TRIALS) await untidy.extract(ben, trial);
  const whileOwed = await review.admin.get(`${review.path}/forms/${review.form}/exports/answers.csv`);
  for (const trial of TRIALS) await lead.extract(trial);
  await lead.finalise();
  for (const person of [review.admin, ben]) await untidy.excludeAfterAll(person, 'Diaz');
  await lead.link('Abbott', 'Evans');
  await lead.acceptFirstProposal();
  await lead.addOutcome('Bleeding');

  const text = async (path: string) => {
    const reply = review.admin.get(`${review.path}${path}`);
    await body(reply);
    return (await reply).text;
  };
  const [analysis] = (await read(review, '/analyses')).items;
  const paths = [
    ...EXPORTS.map((name) => `/exports/${name}`),
    ...FORM_EXPORTS.map((name) => `/forms/${review.form}/exports/${name}`),
  ];
  const files: Record<string, string[]> = {};
  for (const path of paths) files[path.split('/').at(-1)!] = comparable(await text(path), path);
  return {
    whileOwed: whileOwed.problem?.outcome,
    total: (await read(review, `/analyses/${analysis.id}/result`)).pooled,
    flow: Object.fromEntries((await read(review, '/prisma')).flow.counts.map(({ key, n }) => [key, n])),
    findings: (await read(review, '/checks')).findings
      .map(({ kind, cause }: Schemas['ReviewFinding']) => `${kind} ${cause}`)
      .sort(),
    owed: (await body(ben.get(`${review.path}/overview?complete=true`))).todo.map(
      ({ kind, count }) => `${kind} ${count}`,
    ),
    maybes: parseRecords(await text('/exports/decisions.csv')).filter((row) => row['unsure'] === 'true').length,
    files,
  };
}

story('the console and the API with required members give the same totals, flow, findings and exports', async () => {
  const [first, second] = [new Untidy(), new Untidy()];
  const inConsole = await work(first, consoleLead(first));
  const throughApi = await work(second, apiLead(second, first));
  assert.deepEqual(throughApi, inConsole);

  const { whileOwed, total, flow, owed, maybes } = throughApi;
  const figures = [total.estimate, total.interval.lower, total.interval.upper].map((each) => Number(each).toFixed(2));
  assert.deepEqual(figures, ['0.80', '0.32', '2.05']);
  assert.deepEqual([flow.database_results, flow.duplicates, flow.dbr_excluded, flow.total_studies], [6, 1, 1, 3]);
  assert.deepEqual([whileOwed, owed, maybes], ['Refused', ['additions 3'], 1]);
});
