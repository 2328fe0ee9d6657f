// The text, table and figure of the example's papers.
import {
  ARMS,
  JOURNAL,
  MISREAD,
  reportsExacerbations,
  TIME,
  type Arm,
  type Flaw,
  type Ineligible,
  type Reference,
  type Trial,
} from './studies';
import { PAGE, Typesetter, type Paper } from './typesetter';

export const standardError = ({ sd, n }: Arm): number => sd / Math.sqrt(n);

export const PRINTED = {
  size: ({ n }: Arm) => `(n = ${n})`,
  meanSd: ({ mean, sd }: Arm) => `${mean.toFixed(2)} (${sd.toFixed(2)})`,
  meanSe: (arm: Arm) => `${arm.mean.toFixed(2)} (SE ${standardError(arm).toFixed(2)})`,
  events: ({ events, n }: Arm) => `${events}/${n}`,
};

const SOUND = {
  randomisation: 'A central computer allocated each participant at random.',
  deviations: 'Participants were analysed in their allocated group.',
  missing: 'Almost all participants were followed up.',
  measurement: 'The assessors did not know the allocation.',
  reporting: 'We report the outcomes of the registered protocol.',
};
const FLAWED: Record<Flaw, string> = {
  randomisation: 'Participants were randomised with envelopes.',
  missing: 'A third of the programme group left, mostly with worse symptoms.',
  reporting: 'The trial had no registered protocol.',
};

/** What the methods say about each domain of bias. */
export const methodsOf = ({ flaw }: Trial): Record<string, string> => ({
  ...SOUND,
  ...(flaw && { [flaw]: FLAWED[flaw] }),
});

async function titlePage({ title, authors, year, doi, abstract }: Reference): Promise<Typesetter> {
  const page = await Typesetter.open(title);
  page.paragraph('FICTIONAL EXAMPLE. This paper was generated. Its authors and results do not exist.', {
    size: 9,
    bold: true,
  });
  page.paragraph(`${JOURNAL} ${year}. doi:${doi}`, { size: 9 });
  page.paragraph(title, { size: 15, bold: true });
  page.paragraph(authors);
  section(page, 'Abstract', abstract);
  return page;
}

function section(page: Typesetter, heading: string, text: string): void {
  page.paragraph(heading, { size: 11, bold: true });
  page.paragraph(text);
}

function table(page: Typesetter, trial: Trial): void {
  const { arms } = trial;
  const columns = [PAGE.margin, 250, 355];
  const rule = () => page.rule(PAGE.margin, (page.y += 6), PAGE.width - PAGE.margin, page.y);
  function row(...cells: string[]): void {
    page.y += 15;
    cells.forEach((cell, at) => page.text(cell, columns[at]!, page.y));
  }
  page.paragraph(`Table 1. Outcomes at ${TIME}`, { bold: true });
  rule();
  row('Outcome', ...ARMS);
  row('', ...arms.map(PRINTED.size));
  rule();
  row('Asthma control (ACQ), mean (SD)', ...arms.map(PRINTED.meanSd));
  if (reportsExacerbations(trial)) row('Exacerbations, n/N', ...arms.map(PRINTED.events));
  rule();
}

function figure(page: Typesetter, { arms }: Trial): void {
  const [axis, zero, pointsPerUnit] = [120, page.y + 175, 50];
  const heightOf = (value: number) => zero - value * pointsPerUnit;
  page.rule(axis, zero, axis, heightOf(3));
  page.rule(axis, zero, axis + 240, zero);
  for (const tick of [0, 1, 2, 3]) {
    page.rule(axis - 4, heightOf(tick), axis, heightOf(tick));
    page.text(String(tick), axis - 14, heightOf(tick) + 3);
  }
  arms.forEach(({ mean, sd }, at) => {
    const middle = axis + 65 + at * 110;
    page.bar(middle - 35, zero, 70, mean * pointsPerUnit);
    page.rule(middle, heightOf(mean), middle, heightOf(mean + sd));
    page.rule(middle - 8, heightOf(mean + sd), middle + 8, heightOf(mean + sd));
    page.text(ARMS[at]!, middle - 35, zero + 13);
  });
  page.y = zero + 13;
  page.paragraph(`Figure 1. Asthma control (ACQ) at ${TIME}. Bars are means, and whiskers one SD.`, { bold: true });
}

export async function trialPaper(trial: Trial): Promise<Paper> {
  const page = await titlePage(trial);
  const [treated, control] = trial.arms.map((arm) => (trial === MISREAD ? PRINTED.meanSe(arm) : arm.mean.toFixed(2)));
  section(page, 'Methods', `The trial had two parallel groups. ${Object.values(methodsOf(trial)).join(' ')}`);
  section(
    page,
    'Results',
    `The mean score on the Asthma Control Questionnaire (ACQ; lower is better) was ${treated} with self-management ` +
      `and ${control} with usual care.` +
      (reportsExacerbations(trial) ? ' Table 1 also counts the participants who had an exacerbation.' : ''),
  );
  table(page, trial);
  figure(page, trial);
  return page.close();
}

export async function ineligiblePaper(study: Ineligible): Promise<Paper> {
  const page = await titlePage(study);
  section(page, 'Methods', study.evidence);
  return page.close();
}
