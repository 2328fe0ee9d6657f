// Small RevMan reviews with several comparisons, and new trials for them.
import { randomUUID } from 'node:crypto';
import { Caller, type Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { reconcile, taskPath } from './gold.js';
import { answerList, withDoubtsConfirmed } from './recipes.js';
import { complete } from './results.js';
import { Review } from './review.js';
import { body } from './screening.js';

/** By study, the events among 100 in each arm. */
export type Counts = Record<string, [treated: number, control: number]>;
export type Plot = { drug: string; rows: Counts; name?: string; favoursRight?: boolean };

function comparison({ drug, rows, name = 'Mortality', favoursRight }: Plot, at: number): string {
  const [left, right] = favoursRight ? ['Placebo', drug] : [drug, 'Placebo'];
  const data = Object.entries(rows).map(
    ([study, [treated, control]]) =>
      `<DICH_DATA STUDY_ID="${study}" EVENTS_1="${treated}" TOTAL_1="100" EVENTS_2="${control}" TOTAL_2="100"/>`,
  );
  return `<COMPARISON NO="${at + 1}"><DICH_OUTCOME NO="1" EFFECT_MEASURE="RR" METHOD="MH" TOTALS="YES"><NAME>${name}</NAME>
    <GROUP_LABEL_1>${drug}</GROUP_LABEL_1><GROUP_LABEL_2>Placebo</GROUP_LABEL_2>
    <GRAPH_LABEL_1>Favours ${left}</GRAPH_LABEL_1><GRAPH_LABEL_2>Favours ${right}</GRAPH_LABEL_2>
    ${data.join('')}</DICH_OUTCOME></COMPARISON>`;
}

export function revManFile(plots: Plot[], attributes = ''): string {
  const studies = [...new Set(plots.flatMap(({ rows }) => Object.keys(rows)))];
  return `<COCHRANE_REVIEW ${attributes}><STUDIES_AND_REFERENCES><STUDIES><INCLUDED_STUDIES>
    ${studies.map((study) => `<STUDY ID="${study}" NAME="${study}"/>`).join('')}</INCLUDED_STUDIES></STUDIES>
    </STUDIES_AND_REFERENCES><ANALYSES_AND_DATA>${plots.map(comparison).join('')}</ANALYSES_AND_DATA></COCHRANE_REVIEW>`;
}

/** Berg has an arm of aspirin, but its deaths only under heparin, so the import excludes it from the first plot. */
export const WITH_EXCLUSION: Plot[] = [
  { drug: 'Aspirin', rows: { 'Aas 1957': [10, 20], 'Cole 2000': [12, 19], 'Dahl 2003': [9, 21] } },
  { drug: 'Heparin', rows: { 'Berg 1992': [11, 18] } },
  { drug: 'Aspirin', name: 'Stroke', rows: { 'Berg 1992': [5, 8] } },
];

/** A doubt that `answers` leave open is confirmed as the preview reads it. */
export async function importFile(daemon: Daemon, text: string | Uint8Array, answers: Record<string, string> = {}) {
  const admin = new Caller(daemon, 'evidenced:create-project');
  const file = { text, headers: { 'Content-Type': 'application/octet-stream' } };
  const send = (path: string, given: Record<string, string>) =>
    admin.ask('POST', `${path}?answers=${encodeURIComponent(JSON.stringify(answerList(given)))}`, file);
  const confirmed = () => withDoubtsConfirmed(answers, (given) => body(send('/v1/project-imports/preview', given)));
  const first = await send('/v1/project-imports', answers);
  const { id } = first.status === 200 ? first.json : await body(send('/v1/project-imports', await confirmed()));
  const review = Review.of(daemon, admin, id);
  const get = (path: string) => body(admin.get(review.path + path));
  const stages: Schemas['StageView'][] = (await get('/stages')).items;
  const extraction = stages.find(({ formId }) => formId)!;
  review.stage = extraction.id;
  review.form = extraction.formId!;

  async function outcomes(): Promise<Schemas['QuestionOption'][]> {
    const { publishedVersionId } = await get(`/forms/${review.form}`);
    const { questions }: Schemas['FormVersionView'] = await get(`/forms/${review.form}/versions/${publishedVersionId}`);
    return questions.find(({ measures }) => measures === 'listedOutcome')!.options!.filter(({ outcome }) => outcome);
  }

  async function results(): Promise<Schemas['AnalysisResult'][]> {
    const analyses: Schemas['Analysis'][] = (await get('/analyses')).items;
    return Promise.all(analyses.map((analysis) => get(`/analyses/${analysis.id}/result`)));
  }

  /** Screens and extracts a trial of the drug against placebo, with the first listed outcome. Returns its id. */
  async function addTrial(drug: string, events: Counts[string]): Promise<string> {
    const people = [admin, await review.member('reviewer')];
    await review.addStudies([{ title: 'A new trial' }]);
    const study = review.studies.at(-1)!;
    const decision = { profileVersion: 1, decision: 'include' };
    for (const name of ['Title and abstract', 'Full text']) {
      const path = `${review.path}/stages/${stages.find((stage) => stage.name === name)!.id}/studies/${study}/decision`;
      for (const person of people) await body(person.post(path, decision));
    }
    const { id: listed, label } = (await outcomes())[0]!;
    for (const person of people) {
      const arms = [drug, 'Placebo'].map((arm, at) => ({ $id: randomUUID(), arm, control: at === 1 }));
      const rows = arms.map(({ $id }, at) => ({
        result: 'Result',
        resultArm: [$id],
        events: events[at]!,
        participants: 100,
      }));
      const time = { instances: [{ time: 'Not specified', result: { instances: rows } }] };
      const outcome = { instances: [{ outcome: label, listed, format: 'events', time }] };
      await complete(review, person, study, { design: 'parallel', arm: { instances: arms }, outcome });
    }
    await reconcile(await review.member('reconciler'), taskPath(review, study), { answers: [] });
    return study;
  }
  return { review, get, outcomes, results, addTrial };
}

/** To four digits. */
export const estimatesOf = (results: Schemas['AnalysisResult'][]) =>
  results.map(({ pooled }) => Number(Number(pooled!.estimate).toFixed(4)));

const scorePlot = (name: string, at: number, favoursRight = false) => {
  const [left, right] = favoursRight ? ['Placebo', 'Drug'] : ['Drug', 'Placebo'];
  const row = (id: string) =>
    `<CONT_DATA STUDY_ID="${id}" MEAN_1="6" SD_1="4" TOTAL_1="50" MEAN_2="8" SD_2="4" TOTAL_2="50"/>`;
  return `<CONT_OUTCOME NO="${at}" EFFECT_MEASURE="MD" TOTALS="YES"><NAME>${name}</NAME>
    <GROUP_LABEL_1>Drug</GROUP_LABEL_1><GROUP_LABEL_2>Placebo</GROUP_LABEL_2>
    <GRAPH_LABEL_1>Favours ${left}</GRAPH_LABEL_1><GRAPH_LABEL_2>Favours ${right}</GRAPH_LABEL_2>
    ${row('a')}${row('b')}</CONT_OUTCOME>`;
};

/** Two plots give one scale opposite directions, which is a doubt about each. */
export const OPPOSED = `<COCHRANE_REVIEW><STUDIES_AND_REFERENCES><STUDIES><INCLUDED_STUDIES>
  <STUDY ID="a" NAME="Lund 2020"/><STUDY ID="b" NAME="Berg 2019"/></INCLUDED_STUDIES></STUDIES></STUDIES_AND_REFERENCES>
  <ANALYSES_AND_DATA><COMPARISON NO="1">${scorePlot('VAS early', 1)}${scorePlot('VAS late', 2, true)}</COMPARISON>
  </ANALYSES_AND_DATA></COCHRANE_REVIEW>`;
