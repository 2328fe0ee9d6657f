// A finished review of the usual size, or a multiple of it: 3,000 abstracts and 150 full texts screened twice, and
// 40 studies with 400 answers each, extracted twice and approved as gold. All but the ids is the same on every run.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { promisify } from 'node:util';
import { OUTCOMES } from '../../console/templates.js';
import type { Daemon } from '../../http/support/daemon.js';
import { evidencectl } from '../../http/support/integrity.js';
import { flatten, type Tree } from '../../http/support/results.js';
import { Client } from './client.js';

export const USUAL = { records: 3000, fullTexts: 150, included: 40, answers: 400, effects: 36 };
const BATCH = 100;
const CONNECTIONS = 8;
const TIMES = ['1 month', '6 months', '1 year'];
const REASONS = ['population', 'intervention', 'design'];
const BIAS_DOMAINS = ['randomisation', 'deviations', 'missing', 'measurement', 'selection'];
const JUDGEMENTS = [
  { id: 'low', label: 'Low risk' },
  { id: 'some', label: 'Some concerns' },
  { id: 'high', label: 'High risk' },
];

export type Review = {
  project: string;
  path: string;
  form: string;
  stages: { abstracts: string; fullTexts: string; extraction: string };
  admin: Client;
  reviewers: [Client, Client];
};

/** Returns a source of whole numbers below a bound. */
function seeded(seed: number): (bound: number) => number {
  let state = ((seed + 1) * 2_654_435_761) % 2_147_483_647;
  return (bound) => (state = (state * 48_271) % 2_147_483_647) % bound;
}

const WORDS = Array.from({ length: 5000 }, (_, rank) => {
  const below = seeded(rank);
  return Array.from({ length: 3 }, () => 'bcdfghklmnprstv'.charAt(below(15)) + 'aeiou'.charAt(below(5))).join('');
});

export function recordOf(number: number) {
  const below = seeded(number);
  const words = (count: number) => Array.from({ length: count }, () => WORDS[below(WORDS.length)]).join(' ');
  return {
    title: words(14),
    abstract: words(220),
    authors: `${words(1)}, A; ${words(1)}, B; ${words(1)}, C`,
    journal: `Journal ${below(500)}`,
    year: 1990 + below(35),
    doi: `10.1000/${number}`,
  };
}

/** Twelve outcomes at three times in two arms. Each call gives the instances new ids, as each reviewer does. */
export function answersOf(number: number): ReturnType<typeof flatten> {
  const below = seeded(number);
  const participants = 60 + below(200);
  const arms = ['Drug', 'Placebo'].map((arm) => ({ $id: randomUUID(), arm, control: arm === 'Placebo' }));
  const outcome = (answers: Tree, numbers: () => Tree): Tree => {
    const rows = () => arms.map((arm) => ({ result: 'Result', resultArm: [arm.$id], participants, ...numbers() }));
    return { ...answers, time: { instances: TIMES.map((time) => ({ time, result: { instances: rows() } })) } };
  };
  const means = () => ({ mean: (30 + below(60) / 10).toFixed(1), sd: (8 + below(40) / 10).toFixed(1) });
  const outcomes = [
    ...['Pain', 'Fatigue', 'Anxiety', 'Sleep', 'Mobility', 'Appetite'].map((name) =>
      outcome({ outcome: name, format: 'meanSd', scale: 'points' }, means),
    ),
    ...['Death', 'Stroke', 'Bleeding', 'Falls', 'Infection', 'Readmission'].map((name) =>
      outcome({ outcome: name, format: 'events' }, () => ({ events: 5 + below(20) })),
    ),
  ];
  const bias = Object.fromEntries(BIAS_DOMAINS.map((domain) => [domain, JUDGEMENTS[below(JUDGEMENTS.length)]!.id]));
  const answers = flatten({ design: 'parallel', arm: { instances: arms }, outcome: { instances: outcomes }, ...bias });
  assert.equal(answers.length, USUAL.answers);
  return answers;
}

async function addScreening(admin: Client, path: string, name: string, requiresInclude?: string) {
  const definition = {
    agreement: { mode: 'dual' },
    exclusionReasons: REASONS.map((id) => ({ id, label: `Wrong ${id}` })),
  };
  const profile = await admin.post(`${path}/profiles`, { name, definition });
  await admin.post(`${path}/profiles/${profile.id}/publications`, { baseVersion: 1 });
  const stage = await admin.post(`${path}/stages`, { name, profileId: profile.id, requiresInclude });
  return { profile: profile.id, stage: stage.id };
}

async function createProject(daemon: Daemon): Promise<Review> {
  const admin = new Client(daemon);
  const reviewers: Review['reviewers'] = [new Client(daemon), new Client(daemon)];
  const { id: project } = await admin.post('/v1/projects', { name: 'A generated review' });
  const path = `/v1/projects/${project}`;
  await admin.post(`${path}/disclosures`, { wholeProject: true });
  for (const { id } of reviewers) await admin.post(`${path}/members`, { investigatorId: id, roles: ['reviewer'] });
  const abstracts = await addScreening(admin, path, 'Abstracts');
  const fullTexts = await addScreening(admin, path, 'Full texts', abstracts.profile);
  const bias = BIAS_DOMAINS.map((id) => ({
    id,
    label: id,
    kind: 'choice',
    options: JUDGEMENTS,
    measures: 'biasDomain',
  }));
  const questions = [...OUTCOMES.definition.questions, ...bias];
  const { id: form } = await admin.post(`${path}/forms`, { ...OUTCOMES.definition, questions });
  const extraction = await admin.post(`${path}/stages`, {
    name: 'Extraction',
    formId: form,
    requiresInclude: fullTexts.profile,
  });
  await admin.post(`${path}/forms/${form}/publications`, { baseVersion: 2 });
  const stages = { abstracts: abstracts.stage, fullTexts: fullTexts.stage, extraction: extraction.id };
  return { project, path, form, stages, admin, reviewers };
}

/** Adds the records with these numbers, `to` excluded, and returns their studies. */
export async function addRecords({ admin, path }: Review, from: number, to: number): Promise<string[]> {
  const ids: string[] = [];
  for (let first = from; first < to; first += BATCH) {
    const studies = Array.from({ length: Math.min(BATCH, to - first) }, (_, i) => recordOf(first + i));
    const { rows } = await admin.post<{ rows: { studyId: string }[] }>(`${path}/studies/batch`, { studies });
    ids.push(...rows.map((row) => row.studyId));
  }
  assert.equal(new Set(ids).size, to - from);
  return ids;
}

/** Both reviewers cast the same vote. */
export async function screen(review: Review, stage: string, study: string, vote: object): Promise<void> {
  for (const reviewer of review.reviewers)
    await reviewer.post(`${review.path}/stages/${stage}/studies/${study}/decision`, { profileVersion: 1, ...vote });
}

export const sessionPath = ({ path, form }: Review, study: string) => `${path}/studies/${study}/forms/${form}/session`;

async function reviewStudy(review: Review, study: string, number: number, scale: number): Promise<void> {
  const { abstracts, fullTexts, extraction } = review.stages;
  const exclude = { decision: 'exclude', reason: REASONS[number % REASONS.length] };
  if (number >= USUAL.fullTexts * scale) return screen(review, abstracts, study, exclude);
  await screen(review, abstracts, study, { decision: 'include' });
  if (number >= USUAL.included * scale) return screen(review, fullTexts, study, exclude);
  await screen(review, fullTexts, study, { decision: 'include' });
  const bases = { stage: extraction, formVersion: 1, baseVersion: null, draft: null };
  for (const reviewer of review.reviewers)
    await reviewer.post(`${sessionPath(review, study)}/complete`, { ...bases, answers: answersOf(number) });
}

/** Works on several items at a time. */
export async function forEach<Item>(items: Item[], work: (item: Item, at: number) => Promise<unknown>): Promise<void> {
  const queue = items.entries();
  const drain = async () => {
    for (const [at, item] of queue) await work(item, at);
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, drain));
}

/** `studies` are in the order of their numbers: the included ones, the other full texts, and the rest. */
export async function generate(daemon: Daemon, scale: number): Promise<Review & { studies: string[] }> {
  const review = await createProject(daemon);
  const studies = await addRecords(review, 0, Math.ceil(USUAL.records * scale));
  await forEach(studies, (study, number) => reviewStudy(review, study, number, scale));
  type Approval = { result: { approval: { approved: number } } };
  const { result } = await review.admin.post<Approval>(`${review.path}/forms/${review.form}/tasks/approve`, {});
  assert.equal(result.approval.approved, Math.ceil(USUAL.included * scale));
  return { ...review, studies };
}

async function runProjectVerb(daemon: Daemon, ...words: string[]): Promise<void> {
  await promisify(execFile)(evidencectl, ['project', ...words, '--control', daemon.control]);
}

export const dump = (review: Review, file: string) =>
  runProjectVerb(review.admin.daemon, 'dump', '--project', review.project, '-o', file);

export const loadDump = (daemon: Daemon, file: string) => runProjectVerb(daemon, 'load', file, '--keep-members');

/** The same review on another daemon, from its dump. */
export async function load(daemon: Daemon, review: Review, file: string): Promise<Review> {
  await loadDump(daemon, file);
  const moved = ({ id }: Client) => new Client(daemon, id);
  return { ...review, admin: moved(review.admin), reviewers: [moved(review.reviewers[0]), moved(review.reviewers[1])] };
}
