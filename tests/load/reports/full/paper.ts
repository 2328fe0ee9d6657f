// The protocol, syntheses of every kind, ratings, and a saved version with a later change.
import { strFromU8, unzipSync } from 'fflate';
import type { Schemas } from '../../../http/support/caller.js';
import { judgement, seen } from '../../../http/support/grade.js';
import { createAnalyses } from '../changes.js';
import type { Site } from './site.js';

type Result = Schemas['SynthesisResult'];

const THEMES = ['Cost', 'Distance', 'Trust', 'Harms'].map((name) => ({ id: name.toLowerCase(), name, text: name }));

async function addProtocol(site: Site): Promise<void> {
  const statements = {
    kind: 'intervention',
    subjects: 'people',
    question: 'Does the drug help adults in pain?',
    population: 'Adults in pain',
    intervention: 'Drug',
    comparator: 'Placebo',
    notRegistered: true,
    funding: 'No funding.',
  };
  await site.post('protocol', { baseVersion: 0, statements });
  await site.post('protocol/mark', { baseVersion: 0 });
}

/** Creates a synthesis, and then stores the members that `complete` makes from its first result. */
async function addSynthesis(site: Site, definition: object, complete: (result: Result) => object | Promise<object>) {
  const { id } = await site.post('syntheses', { definition });
  const members = await complete(await site.read<Result>(`syntheses/${id}/result`));
  await site.post(`syntheses/${id}`, { baseVersion: 1, definition: { ...definition, ...members } });
  return id;
}

async function addCount(site: Site): Promise<string> {
  const [rows, columns] = [{ questionId: 'outcome' }, { publicationYear: true }];
  const counts = { formId: site.review.form, rows, columns, display: 'map' };
  return (await site.post('syntheses', { definition: { name: 'Outcomes by year', counts } })).id;
}

function addThemes(site: Site, formId: string): Promise<string> {
  const themes = { formId, questionId: 'statement', themes: THEMES, statements: [] };
  return addSynthesis(site, { name: 'Why patients stop', themes }, (result) => {
    const statements = result.themes!.statements.map(({ id, answerId }, at) => ({
      id,
      answerId,
      themeIds: [THEMES[at % THEMES.length]!.id],
    }));
    return { themes: { ...themes, statements } };
  });
}

function addOutsideResult(site: Site, analysisId: string): Promise<string> {
  const source = { export: 'rows', analysisId };
  return addSynthesis(site, { name: 'Computed in R', outside: { source } }, ({ outside }) => {
    const { id: dataId, asOf } = outside!.data!;
    return { outside: { source: { ...source, dataId, asOf }, method: 'We used R.', text: 'It agreed.' } };
  });
}

/** Its run has read the whole input. */
function addScript(site: Site, analysisId: string): Promise<string> {
  const { admin, path } = site.review;
  const script = { inputs: [{ name: 'network', export: 'network', analysisId }] };
  return addSynthesis(site, { name: 'The network', script }, async ({ synthesis }) => {
    const folder = unzipSync(await admin.get(`${path}/syntheses/${synthesis.id}/folder.zip`));
    const texts = {
      'read/network.csv': strFromU8(folder['data/network.csv']!),
      'scripts/model.R': 'fit <- 1\n',
      'values.csv': 'term,estimate\nPain,1\n',
    };
    const files = [];
    for (const [name, text] of Object.entries(texts))
      files.push({ path: name, id: (await site.upload(`script-files?path=${name}`, text)).id });
    return { script: { ...script, run: { files } } };
  });
}

/** Stores the proposed summary of findings, and rates each row. */
async function addRatings(site: Site): Promise<string> {
  const summary = () => site.read<Schemas['GradeSummary']>('summary-of-findings');
  const { id } = await site.post('grade-tables', { definition: (await summary()).proposals[0]!.definition });
  for (const row of (await summary()).tables[0]!.rows)
    await site.post(`grade-tables/${id}/rate`, { ...seen(row), judgement: judgement() });
  return id;
}

/** The review is being updated, and has lost a pooled study since. */
async function publishAndChange(site: Site): Promise<string> {
  await site.post('prisma/reports', { name: 'First submission' });
  const { id } = await site.post('versions', { name: 'Published' });
  await site.post('update', { versionId: id });
  await site.post(`studies/${site.included.at(-1)}/remove`, { reason: 'Retracted' });
  return id;
}

export async function addPaper(site: Site, checkedForm: string) {
  await addProtocol(site);
  await createAnalyses(site.review);
  const analysis = (await site.read<Schemas['AnalysisList']>('analyses')).items[0]!.id;
  return {
    analysis,
    count: await addCount(site),
    themes: await addThemes(site, checkedForm),
    outsideResult: await addOutsideResult(site, analysis),
    script: await addScript(site, analysis),
    gradeTable: await addRatings(site),
    version: await publishAndChange(site),
  };
}
