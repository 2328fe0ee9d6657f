// A file with its recipes and answers, and a sheet whose headings say nothing.
import type { Caller, Schemas } from './caller.js';
import { body } from './screening.js';

export const IMPORT_TYPE = { 'Content-Type': 'application/vnd.evidenced.import' };

export const withLine = (line: object, file: string) => ({
  text: `${JSON.stringify(line)}\n${file}`,
  headers: IMPORT_TYPE,
});

export const answerList = (answers: Record<string, string>) =>
  Object.entries(answers).map(([id, value]) => ({ id, value }));

type Question = Schemas['FileQuestion'];

/** The answers, and for each further doubt that stops the import the one by which the preview reads the file. */
export async function withDoubtsConfirmed(
  answers: Record<string, string>,
  preview: (answers: Record<string, string>) => Promise<{ ready: boolean; questions: Question[] }>,
): Promise<Record<string, string>> {
  const { ready, questions } = await preview(answers);
  const doubts = ready
    ? []
    : questions.filter(({ id, doubt, answer }) => doubt && answer && !(id in answers) && id !== 'recipes');
  if (doubts.length === 0) return answers;
  const confirmed = Object.fromEntries(doubts.map(({ id, answer }) => [id, answer!]));
  return withDoubtsConfirmed({ ...answers, ...confirmed }, preview);
}

/** The request of a project's import that confirms whatever its preview assumes. */
export async function confirmedImport(
  admin: Caller,
  file: string | Uint8Array,
  given: Record<string, string> = {},
  recipes?: object[],
) {
  const request = (answers: Record<string, string>) => ({
    text: Buffer.concat([
      Buffer.from(`${JSON.stringify({ recipes, answers: answerList(answers) })}\n`),
      Buffer.from(file),
    ]),
    headers: IMPORT_TYPE,
  });
  const preview = (answers: Record<string, string>) =>
    body(admin.ask('POST', '/v1/project-imports/preview', request(answers)));
  return request(await withDoubtsConfirmed(given, preview));
}

export const UNNAMED = `Qa,Qb,Qc,Qd,Qe,Qf,Qg,Qh
Lund 2020,yes,6,4,50,8,4,50
Berg 2019,yes,7,4,50,9,4,50
Vik 2018,no,1,4,50,9,4,50
`;

/** Reads UNNAMED as a mean difference of -2 in two studies. */
export const RECIPE: Schemas['Recipe'] = {
  slots: { study: 'A', outcome: { text: 'Pain' }, direction: { text: 'lower' } },
  arms: [
    { arm: { text: 'Walking' }, mean: 'C', sd: 'D', participants: 'E' },
    { arm: { text: 'Rest' }, mean: 'F', sd: 'G', participants: 'H' },
  ],
  where: [{ column: 'B', is: ['yes'] }],
  pool: 'MD',
};

/** Each outcome is asked for its direction. Together the answers are too long for an address. */
export function manyOutcomes(count: number) {
  const names = Array.from({ length: count }, (_, at) => `Score number ${at + 1} of the questionnaire`);
  const rows = names.map((name, at) => `${at % 2 ? 'Lund 2020' : 'Berg 2019'},${name},50,6,4,50,8,4`);
  return {
    file: ['Study,Outcome,n.e,mean.e,sd.e,n.c,mean.c,sd.c', ...rows].join('\n'),
    answers: names.map((name) => ({ id: `direction:${name}`, value: 'lower' })),
  };
}

export const DIVIDED_CONTROL = `Study,Intervention mean,Intervention SD,Intervention N,Control mean,Control SD,Control N
Lund 2020,17.4,4.4,12,20.1,3.9,8
Berg 2019,17.8,3.9,11,20.6,4.0,8
Moe 2021,14.7,3.7,9,21.2,3.8,7.5
Vik 2018,14.0,3.9,8,20.5,4.2,3.33
`;
