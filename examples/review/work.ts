// The commands of Ada and Ben so far. evidenced-local replaces each <<name>> with the id of that study, stage or form,
// or with one that it found in an earlier response.
import type { Schemas } from '@evidenced/client';
import { answersOf, OUTCOMES } from './answers';
import { AMENDED, JUDGEMENT, SEARCHES, STATEMENTS } from './protocol';
import {
  ARMS,
  DISPUTED,
  EXCLUDED_ABSTRACTS,
  EXCLUDED_REPORTS,
  identifierOf,
  LIKELY_DUPLICATE,
  TIME,
  TRIALS,
  UNFINISHED,
  UNSCREENED,
  type Ineligible,
  type Reference,
  type Trial,
} from './studies';
import type { Paper } from './typesetter';

type Member = 'ada' | 'ben';
/** A request below the project's path: a POST if it has a body. `finds` names the last id that precedes a pattern. */
export type Command = { member: Member; path: string; body?: object; finds?: { name: string; before: string } };
type Vote = Omit<Schemas['DecideRequest'], 'profileVersion'>;

const BOTH: Member[] = ['ada', 'ben'];
const [ABSTRACTS, FULL_TEXTS, EXTRACTION] = ['<<Title and abstract>>', '<<Full text>>', '<<Data extraction>>'];
const FORM = '<<form>>';
const pathOf = (study: Reference): string => `studies/<<${identifierOf(study)}>>`;

const INCLUDE: Vote = { decision: 'include' };
const exclude = ({ reason, evidence }: Ineligible, paper?: Paper): Vote => ({
  decision: 'exclude',
  reason,
  quotes: paper && [paper.quote(evidence)],
});
const votes = (members: Member[], stage: string, study: Reference, vote: Vote): Command[] =>
  members.map((member) => ({
    member,
    path: `stages/${stage}/${pathOf(study)}/decision`,
    body: { ...vote, profileVersion: 1 },
  }));

function extraction(member: Member, trial: Trial, paper: Paper): Command {
  const isComplete = member === 'ben' || trial !== UNFINISHED;
  const answers = answersOf(trial, paper, isComplete);
  const body: Schemas['SaveRequest'] = {
    stage: EXTRACTION,
    formVersion: 1,
    baseVersion: null,
    draft: null,
    exposures: [],
    answers,
  };
  return { member, path: `${pathOf(trial)}/forms/${FORM}/session/${isComplete ? 'complete' : 'save'}`, body };
}

const INTERVENTIONS = ['programme', 'usualCare'] as const;
const SORTING: Schemas['ArmSortingInput'] = {
  version: 0,
  interventions: INTERVENTIONS.map((id, at) => ({ id, name: ARMS[at]! })),
  arms: INTERVENTIONS.map((interventionId, at) => ({ interventionId, arm: ARMS[at]! })),
};

const ANALYSES = OUTCOMES.map(({ id, label, outcome }, at): Command => {
  const body: Schemas['CreateAnalysisRequest'] = {
    sorting: at === 0 ? SORTING : undefined,
    definition: {
      name: `${label} at ${TIME}`,
      formId: FORM,
      biasFormId: FORM,
      interventionId: INTERVENTIONS[0],
      comparatorId: INTERVENTIONS[1],
      outcomes: [label],
      times: [TIME],
      measure: outcome.type === 'events' ? 'RR' : 'MD',
      unit: outcome.unit,
      better: outcome.direction,
    },
  };
  return { member: 'ada', path: 'analyses', body, finds: { name: id, before: '' } };
});

const post = (path: string, body: object): Command => ({ member: 'ada', path, body });
const find = (path: string, name: string, before: string): Command => ({
  member: 'ada',
  path,
  finds: { name, before },
});

const PROTOCOL = [
  post('protocol', { baseVersion: 1, statements: STATEMENTS }),
  ...Object.entries(SEARCHES).flatMap(([source, details]) => [
    find('protocol', source, `[^{}]*"source":"${source}"`),
    post('protocol/searches', { searchId: `<<${source}>>`, baseVersion: 0, details }),
  ]),
];

const AMENDMENT = [
  post('protocol', { baseVersion: 2, statements: AMENDED.statements }),
  find('protocol', 'amendment', ',"kind":"question"'),
  post('protocol/reasons', { amendmentId: '<<amendment>>', baseVersion: 0, reason: AMENDED.reason }),
];

const TABLE: Schemas['GradeDefinitionInput'] = {
  setting: 'Outpatient clinics',
  interventionPhrase: 'a self-management programme',
  comparatorPhrase: 'usual care',
  interventionId: INTERVENTIONS[0],
  comparatorId: INTERVENTIONS[1],
  rows: OUTCOMES.map(({ id, label, outcome }) => ({
    id,
    outcome: label,
    outcomePhrase: label.toLowerCase(),
    followUp: TIME,
    analysisId: `<<${id}>>`,
    ...(outcome.type === 'events' ? { importantPer1000: '30' } : { importantDifference: '0.5' }),
  })),
};

/** For when the answers are final. The rated row is the last, and so is its result in the response. */
export const FINDINGS: Command[] = [
  { ...post('grade-tables', { definition: TABLE }), finds: { name: 'table', before: '' } },
  find('summary-of-findings', 'result', ',"text"'),
  post('grade-tables/<<table>>/rate', {
    rowId: 'exacerbations',
    baseVersion: 0,
    resultId: '<<result>>',
    judgement: JUDGEMENT,
  }),
];

export const commands = (papers: Map<Reference, Paper>): Command[] => [
  ...PROTOCOL,
  post('protocol/methods', { methods: { version: 0, model: 'reml', regressionTest: true } }),
  ...ANALYSES,
  post('protocol/mark', { baseVersion: 0 }),
  ...[...TRIALS, ...EXCLUDED_REPORTS].flatMap((study) => votes(BOTH, ABSTRACTS, study, INCLUDE)),
  ...[...EXCLUDED_ABSTRACTS, LIKELY_DUPLICATE].flatMap((study) => votes(BOTH, ABSTRACTS, study, exclude(study))),
  ...[...UNSCREENED, DISPUTED].flatMap((study) => votes(['ben'], ABSTRACTS, study, exclude(study))),
  ...votes(['ada'], ABSTRACTS, DISPUTED, INCLUDE),
  ...EXCLUDED_REPORTS.flatMap((study) => votes(BOTH, FULL_TEXTS, study, exclude(study, papers.get(study)))),
  ...TRIALS.flatMap((trial) => votes(BOTH, FULL_TEXTS, trial, INCLUDE)),
  ...TRIALS.flatMap((trial) => BOTH.map((member) => extraction(member, trial, papers.get(trial)!))),
  ...AMENDMENT,
];
