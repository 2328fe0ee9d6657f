// A workbook's raised text. libxlsxwriter wrote the file: two trials in ×10⁹/L and one in ×10⁶/L, all invented.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Caller, type Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { importFile } from './support/revman.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

test('units that differ in a raised exponent are not pooled as one, and each dropped mark is listed', async () => {
  const text = readFileSync('tests/fixtures/raised-units.xlsx');
  const person = new Caller(daemon, 'evidenced:create-project');
  const file = { text, headers: { 'Content-Type': 'application/octet-stream' } };
  const preview: Schemas['ProjectImportReport'] = await body(person.ask('POST', '/v1/project-imports/preview', file));
  const scales = preview.questions.find(({ id }) => id === 'scales:Leukocytes');
  assert.match(scales!.text, /The rows name different units/);
  assert.deepEqual(
    preview.notTaken.map(({ reason }) => reason),
    [
      'Column 1 (Study) is read without its raised mark: “Vik 2018¹²” as “Vik 2018”.',
      'Column 3 (Treatment mean) is read without its raised mark: “Treatment meanᵃ” as “Treatment mean”.',
      'Column 5 (Treatment N) is read without its raised mark: “40ᵇ” as “40”.',
      'Moe 2021 is imported, but not pooled. To pool it, state whether lower or higher is better on this scale: ×10⁶/L.',
    ],
  );

  const imported = await importFile(daemon, text, { direction: 'lower', scales: 'MD' });
  const { analysis, rows, studies, pooled } = (await imported.results())[0]!;
  assert.equal(analysis.definition.unit, '×10⁹/L');
  assert.deepEqual(rows.map(({ label }) => label).sort(), ['Lund 2020', 'Vik 2018']);
  assert.equal(studies.find(({ label }) => label === 'Moe 2021')!.reason, 'otherUnit');
  assert.ok(Math.abs(Number(pooled!.estimate) + 1) < 1e-9, 'both trials have a difference of −1');
});

test('an outcome that is written once raised and once plain is pooled as one', async () => {
  const text = [
    'Study,Outcome,Unit,Intervention mean,Intervention SD,Intervention N,Control mean,Control SD,Control N',
    'Lund 2020,BMI (kg/m²),kg/m²,21.4,6.2,40,25,6.8,41',
    'Berg 2019,BMI (kg/m2),kg/m2,22,6,50,26,7,51',
  ].join('\n');
  const imported = await importFile(daemon, Buffer.from(text), { direction: 'lower' });
  const results = await imported.results();
  assert.equal(results.length, 1);
  assert.equal(Number(results[0]!.pooled!.estimate).toFixed(2), '-3.82');
});

test('a list of losses that is cut off says how many entries it lacks', async () => {
  const rows = Array.from({ length: 1200 }, (_, at) => `Trial ${at} 2020,10⁵,1,20`);
  const readable = Array.from({ length: 1300 }, (_, at) => `Other ${at} 2020,4,1,20`);
  const text = ['Study,Mean,SD,N', ...readable, ...rows].join('\n');
  const person = new Caller(daemon, 'evidenced:create-project');
  const file = { text, headers: { 'Content-Type': 'application/octet-stream' } };
  const preview: Schemas['ProjectImportReport'] = await body(person.ask('POST', '/v1/project-imports/preview', file));
  const reasons = preview.notTaken.map(({ reason }) => reason);
  assert.equal(reasons.filter((reason) => reason.startsWith('“10⁵”')).length, 997);
  assert.ok(reasons.includes('Further entries that do not fit in this list: 203.'), reasons.slice(-4).join('\n'));
});
