// A second form, which one person extracts and another checks, and what follows final answers.
import type { Schemas } from '../../../http/support/caller.js';
import { flatten } from '../../../http/support/results.js';
import { forEach } from '../review.js';
import type { Site } from './site.js';

const SETTINGS = ['hospital', 'clinic', 'home'];
const STATEMENTS = 5;
const QUESTIONS: Schemas['QuestionInput'][] = [
  { id: 'setting', label: 'Setting', kind: 'choice', options: SETTINGS.map((id) => ({ id, label: id })) },
  { id: 'country', label: 'Country', kind: 'text' },
  { id: 'finding', label: 'Findings', kind: 'unit' },
  { id: 'statement', label: 'What the study found', kind: 'text', unit: 'finding' },
];

function describe(number: number): ReturnType<typeof flatten> {
  const instances = Array.from({ length: STATEMENTS }, (_, at) => ({
    finding: `Finding ${at + 1}`,
    statement: `Patients of trial ${number} gave reason ${at + 1} for stopping their treatment.`,
  }));
  const setting = SETTINGS[number % SETTINGS.length]!;
  return flatten({ setting, country: `Country ${number % 12}`, finding: { instances } });
}

/** The administrator confirms every item, and finalises. */
async function check(site: Site, path: string): Promise<void> {
  await site.post(`${path}/task/start`);
  const view = await site.read<Schemas['ComparisonView']>(`${path}/task`);
  const { task, inputEtag, draftEtag, itemsToCheck = [] } = view;
  await site.post(`${path}/task/complete`, {
    ...{ generation: task.generation, inputEtag, draftEtag, baseGold: task.goldId, baseVersion: task.versionId },
    resolution: { answers: [] },
    checked: itemsToCheck.map(({ digest }) => digest),
  });
}

async function addCheckedForm(site: Site) {
  const { stages, reviewers } = site.review;
  const { profileId } = await site.read<{ profileId: string }>(`stages/${stages.fullTexts}`);
  const { id: form } = await site.post('forms', { name: 'Context', capacity: { target: 1 }, questions: QUESTIONS });
  const { id: stage } = await site.post('stages', { name: 'Context', formId: form, requiresInclude: profileId });
  await site.post(`forms/${form}/publications`, { baseVersion: 2 });
  await site.post('team-size', { stages: [stage], reviewers: 1, consensus: false, checking: true });
  await forEach(site.included, async (study, number) => {
    const path = `studies/${study}/forms/${form}`;
    const bases = { stage, formVersion: 1, baseVersion: null, draft: null };
    await site.post(`${path}/session/complete`, { ...bases, answers: describe(number) }, reviewers[0]);
    await check(site, path);
  });
  return { checkedForm: form, checkedStage: stage };
}

/** Every other query is answered. */
async function raiseQueries(site: Site): Promise<void> {
  await forEach(site.included.slice(0, site.scaled(8)), async (study, at) => {
    const path = `studies/${study}/forms/${site.review.form}`;
    const { answers } = await site.read<Schemas['GoldView']>(`${path}/gold`);
    const request = { revision: answers[0]!.revision, message: 'Table 2 differs.' };
    const { query } = await site.post<{ query: { id: string } }>(`${path}/queries`, request);
    if (at % 2 === 0) return;
    await site.post(`${path}/queries/${query.id}/claim`);
    await site.post(`${path}/queries/${query.id}/resolve`, { generation: 1, accept: false, reply: 'It is right.' });
  });
}

export async function addExtractionFeatures(site: Site) {
  const ids = await addCheckedForm(site);
  await raiseQueries(site);
  return ids;
}
