// Every number in the example's Word file is one that the API reports for the same moment.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import type { Schemas } from '../../http/support/caller.js';
import { parseRecords } from '../../http/support/csv.js';
import { audit, faults, launch, newProfile, skip } from '../browser.js';
import { startExample } from '../example_review.js';
import { filesIn, paragraphsOf, savedFile } from '../word_file.js';

type Json = string | number | boolean | null | Json[] | { [member: string]: Json };

const NUMBER = /(?<![\p{L}\d.])[−-]?\d+(?:,\d{3})*(?:\.\d+)?/gu;
const valueOf = (printed: string) => Number(printed.replace('−', '-').replaceAll(',', ''));

/** Drawings, ids and prose would supply almost any number. */
const NO_RESULT = /(Svg|Ids?|[dD]igest|At)$|^(id|methods|stamp|asOf|cut|quotes|path|position|version)$/;

function numbersIn(json: Json): number[] {
  if (typeof json === 'number') return [json];
  if (typeof json === 'string')
    return /^-?[\d.]+e[+-]?\d+$/.test(json) ? [Number(json)] : (json.match(NUMBER) ?? []).map(valueOf);
  if (Array.isArray(json)) return [json.length, ...json.flatMap(numbersIn)];
  return Object.entries(json ?? {}).flatMap(([member, value]) => (NO_RESULT.test(member) ? [] : numbersIn(value)));
}

/** How often each value occurs in a list. */
const tallies = (values: unknown[]): number[] =>
  values.map((value) => values.filter((other) => other === value).length);

/** With the sums that a sentence gives, and the funnel plot's own description, which has Egger's intercept. */
function analysisNumbers(analysis: Schemas['AnalysisResult']): number[] {
  const arms = analysis.rows.flatMap(({ intervention, comparator }) => [intervention, comparator]);
  return [
    ...numbersIn([analysis as unknown as Json, /<desc>(.*)<\/desc>/.exec(analysis.funnelSvg ?? '')?.[1] ?? '']),
    arms.reduce((participants, arm) => participants + Number(arm?.n ?? 0), 0),
    ...tallies(analysis.rows.map(({ riskOfBias }) => riskOfBias)),
  ];
}

/** Numbers that name or order something, and report nothing. */
const LABELS = [
  /\b(Table|Figure) S?\d+/g,
  /\b[Aa]nalys[ie]s \d+((, | and | to )\d+)*/g,
  /^\d+: /g,
  /\[\d+([,–] ?\d+)*\]/g,
  /\b95%|\b5% level/g,
  /PRISMA 2020|RoB 2|version \d+\.\d+\.\d+/g,
  /\d+ \p{Lu}\p{Ll}+ \d{4}/gu,
];

function isAmong(printed: string, isBound: boolean, isPercent: boolean, results: number[]): boolean {
  const value = valueOf(printed);
  if (isBound) return results.some((result) => result > 0 && result < value);
  const tolerance = 0.5 * 10 ** -(printed.split('.')[1]?.length ?? 0) + 1e-9;
  const scales = isPercent ? [1, 100] : [1];
  const isCount = !printed.includes('.') && !isPercent;
  return results.some((result) =>
    isCount ? result === value : scales.some((scale) => Math.abs(result * scale - value) <= tolerance),
  );
}

/** Each number of the text that is not among the results, with the words around it. */
function unknownNumbers(text: string, results: number[]): string[] {
  const reported = LABELS.reduce((rest, label) => rest.replace(label, ' '), text);
  return [...reported.matchAll(NUMBER)]
    .filter(
      ({ 0: printed, index }) =>
        !isAmong(
          printed,
          reported.slice(0, index).endsWith('p < '),
          reported[index! + printed.length] === '%',
          results,
        ),
    )
    .map(({ 0: printed, index }) => `${printed} in "${reported.slice(Math.max(0, index! - 50), index! + 30)}"`);
}

/** What the API reports, as a function of the heading that a number is under. */
async function readResults(get: (path: string) => Promise<string>, asOf: string) {
  const json = async (path: string) => JSON.parse(await get(path));
  const atCut = (path: string) => `${path}?asOf=${asOf}`;
  const each = async (list: string, read: (id: string) => Promise<Json>): Promise<Json[]> =>
    Promise.all((await json(list)).items.map(({ id }: { id: string }) => read(id)));
  const { flow } = await json(atCut('prisma'));
  const findings: Schemas['GradeSummary'] = await json(atCut('summary-of-findings'));
  const analyses = (await each('analyses', (id) =>
    json(atCut(`analyses/${id}/result`)),
  )) as unknown as Schemas['AnalysisResult'][];
  const judgements = (await each('forms', (id) => get(atCut(`forms/${id}/exports/risk-of-bias.csv`))))
    .join('')
    .trim()
    .split('\r\n')
    .slice(1);
  const records = numbersIn([
    await json('checks'),
    await json('protocol'),
    await each('profiles', (id) => json(`profiles/${id}/agreement`)),
    await each('forms', (id) => get(atCut(`forms/${id}/exports/characteristics.csv`))),
    await get(atCut('exports/included-studies.csv')),
    await get(atCut('exports/excluded-studies.csv')),
  ]);
  const armSizes = (await each('forms', (id) => get(atCut(`forms/${id}/exports/effects.csv`))))
    .flatMap((table) => parseRecords(String(table)))
    .flatMap((row) => [Number(row['n1i']), Number(row['n2i'])]);
  const counts = numbersIn(flow.counts);
  return (heading: string): number[] => {
    const analysis = analyses.find(
      ({ title }) => heading.replace(/^Analysis [\d.]+ /, '').replace(/(: | — )[^:—]+ versus [^:—]+$/, '') === title,
    );
    if (analysis) return analysisNumbers(analysis);
    if (heading === 'Study selection') return counts;
    if (heading === 'Characteristics of the studies') return [...counts, ...records, ...armSizes];
    if (heading === 'Assessment of certainty')
      return [
        ...findings.tables.flatMap(({ rows }) => [
          rows.length,
          ...rows.flatMap((row) => numbersIn(row.importantEffect ?? '')),
        ]),
        findings.currentCount,
      ];
    if (heading === 'Certainty of the evidence') return numbersIn(findings.tables as unknown as Json);
    if (heading === 'Risk of bias in the studies')
      return [
        judgements.length,
        ...tallies(judgements.map((row) => row.split(',').at(-1))),
        ...analyses.map(({ rows }) => rows.length),
        ...records,
      ];
    if (heading === 'Reporting bias') return analyses.flatMap(analysisNumbers);
    if (heading === 'PRISMA 2020 checklist') return Array.from({ length: 27 }, (_, at) => at + 1);
    return [...counts, ...records, ...analyses.map(({ rows }) => rows.length)];
  };
}

test('every number in the Word file is in the results of the API', { skip }, async (t) => {
  const { origin, token, project } = await startExample(t);
  async function get(path: string): Promise<string> {
    const response = await fetch(`${origin}/v1/projects/${project}/${path}`, {
      headers: { Authorization: `Bearer ${token}` },
    });
    assert.equal(response.status, 200, path);
    return response.text();
  }
  const browser = await launch();
  t.after(() => browser.close());
  const page = await newProfile(browser);
  await page.goto(`${origin}/app/#/projects/${project}/manuscript?token=${token}`);
  const word = filesIn((await savedFile(page, 'Download › Everything ZIP')).bytes, 'manuscript')['manuscript.docx']!;
  await audit(page, 'example-manuscript');

  const asOf = /as of ([\d:.TZ-]+Z)/.exec(strFromU8(unzipSync(word)['docProps/core.xml']!))![1]!;
  const resultsUnder = await readResults(get, asOf);
  const unknown: string[] = [];
  let heading = '';
  for (const { style, text } of paragraphsOf(word)) {
    if (style.startsWith('Heading')) heading = text;
    const citesMethod = style === 'Bibliography' && !text.includes('Fictional');
    if (!citesMethod)
      unknown.push(...unknownNumbers(text, resultsUnder(heading)).map((found) => `${heading}: ${found}`));
  }
  assert.deepEqual(unknown, []);

  const pooled = paragraphsOf(word).find(({ text }) => text.includes('the pooled risk ratio was'))!.text;
  assert.deepEqual(unknownNumbers(pooled, resultsUnder('Analysis 2. Exacerbations at 6 months')), []);
  assert.notDeepEqual(
    unknownNumbers(pooled, resultsUnder('Analysis 1. Asthma control at 6 months')),
    [],
    'a wrong number is noticed',
  );
  assert.deepEqual(faults, []);
});
