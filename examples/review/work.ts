// The commands of Ada and Ben so far. evidenced-local replaces each <<name>> with the id of that study, stage or form.
import type { Schemas } from '@evidenced/client';
import { answersOf, OUTCOMES } from './answers';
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
/** A POST below the project's path. */
export type Command = { member: Member; path: string; body: object };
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

const ANALYSES = OUTCOMES.map(({ label, outcome }, at): Command => {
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
  return { member: 'ada', path: 'analyses', body };
});

export const commands = (papers: Map<Reference, Paper>): Command[] => [
  ...[...TRIALS, ...EXCLUDED_REPORTS].flatMap((study) => votes(BOTH, ABSTRACTS, study, INCLUDE)),
  ...[...EXCLUDED_ABSTRACTS, LIKELY_DUPLICATE].flatMap((study) => votes(BOTH, ABSTRACTS, study, exclude(study))),
  ...[...UNSCREENED, DISPUTED].flatMap((study) => votes(['ben'], ABSTRACTS, study, exclude(study))),
  ...votes(['ada'], ABSTRACTS, DISPUTED, INCLUDE),
  ...EXCLUDED_REPORTS.flatMap((study) => votes(BOTH, FULL_TEXTS, study, exclude(study, papers.get(study)))),
  ...TRIALS.flatMap((trial) => votes(BOTH, FULL_TEXTS, trial, INCLUDE)),
  ...TRIALS.flatMap((trial) => BOTH.map((member) => extraction(member, trial, papers.get(trial)!))),
  ...ANALYSES,
];
