// What a reviewer extracted from a trial's paper, in the form of a new review of trials.
import type { Schemas } from '@evidenced/client';
import { ROW_NAME } from '../../web/src/rules/outcome-table';
import { methodsOf, PRINTED, standardError } from './papers';
import { ARMS, MISREAD, reportsExacerbations, TIME, type Arm, type Trial } from './studies';
import type { Paper } from './typesetter';

export const OUTCOMES = [
  {
    id: 'control',
    label: 'Asthma control',
    outcome: { type: 'meanSd', unit: 'ACQ points', direction: 'lower', times: [TIME] },
  },
  { id: 'exacerbations', label: 'Exacerbations', outcome: { type: 'events', direction: 'lower', times: [TIME] } },
] satisfies Schemas['QuestionOption'][];

type Path = Schemas['PathStep'][];
type Entry = [question: string, value: Schemas['AnswerValue'], passage?: string];

function numbers(trial: Trial, arm: Arm, format: 'meanSd' | 'events'): Entry[] {
  if (format === 'events')
    return [
      ['events', arm.events, PRINTED.events(arm)],
      ['participants', arm.n, PRINTED.events(arm)],
    ];
  const [sd, passage] = trial === MISREAD ? [standardError(arm), PRINTED.meanSe(arm)] : [arm.sd, PRINTED.meanSd(arm)];
  return [
    ['mean', arm.mean.toFixed(2), passage],
    ['sd', sd.toFixed(2), passage],
    ['participants', arm.n, PRINTED.size(arm)],
  ];
}

function bias(trial: Trial): Entry[] {
  const worst = trial.flaw === undefined ? 'low' : trial.flaw === 'missing' ? 'high' : 'someConcerns';
  const domains = Object.entries(methodsOf(trial));
  return [
    ...domains.map(([domain, passage]): Entry => [`rob.${domain}`, domain === trial.flaw ? worst : 'low', passage]),
    ['rob.overall', worst],
  ];
}

let instances = 0;
/** Counted, so that each build gives the same bytes. */
const newInstanceId = (): string => `00000000-0000-4000-8000-${String(++instances).padStart(12, '0')}`;

export function answersOf(trial: Trial, paper: Paper, hasNumbers: boolean): Schemas['AnswerChangeInput'][] {
  const answers: Schemas['AnswerChangeInput'][] = [];
  function add(path: Path, entries: Entry[]): void {
    for (const [question, value, passage] of entries)
      answers.push({ question, path, value, quotes: passage ? [paper.quote(passage)] : undefined, baseRevision: null });
  }
  function addInstance(above: Path, question: string, name: string, entries: Entry[] = []): Path {
    const path = [...above, { question, element: newInstanceId() }];
    add(path, [[question, name], ...entries]);
    return path;
  }
  add(
    [],
    [
      ['population', `Adults with asthma, from ${trial.setting}`],
      ['intervention', `${trial.programme}, compared with usual care`],
      ['design', 'parallel', 'two parallel groups'],
    ],
  );
  const armIds = ARMS.map((name, at) => addInstance([], 'arm', name, [['control', at === 1]])[0]!.element!);
  for (const { id, label, outcome } of OUTCOMES) {
    if (id === 'exacerbations' && !reportsExacerbations(trial)) continue;
    const reported = addInstance([], 'outcome', label, [['listed', id], ['format', outcome.type], ...bias(trial)]);
    const time = addInstance(reported, 'time', TIME);
    if (!hasNumbers) continue;
    trial.arms.forEach((arm, at) =>
      addInstance(time, 'result', ROW_NAME, [['resultArm', [armIds[at]!]], ...numbers(trial, arm, outcome.type)]),
    );
  }
  if (!hasNumbers)
    answers[0]!.notes = 'Only the table below is left. Click a cell, select its numbers in the PDF, and press Enter.';
  return answers;
}
