// Seeded reviews. No name decides anything, and every part of a conclusion agrees on which group did better.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { pooled } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { judgement, seen, summaryOf } from './support/grade.js';
import { hazardRatio, Meanings, sidesOf, type Listed, type Table } from './support/meaning.js';
import { generator } from './support/random.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const SEEDS = process.env['SEED'] ? [Number(process.env['SEED'])] : [1, 2];

const MEASURES = [
  ...['RR', 'OR', 'RD'].map((measure) => ({ measure, type: 'events' })),
  { measure: 'OR', type: 'events', settings: { peto: true, model: 'inverseVariance' } },
  { measure: 'IRR', type: 'rate' },
  ...['HR', 'RR'].map((measure) => ({ measure, type: 'estimate' })),
  ...['MD', 'SMD'].map((measure) => ({ measure, type: 'meanSd' })),
  { measure: 'SMD', type: 'meanSd', settings: { ratioOfMeans: true } },
] as { measure: string; type: Schemas['OutcomeFormat']; settings?: object }[];

/** All that the oracle knows is `treatedDidBetter`. More of a wanted outcome is better. */
type Case = (typeof MEASURES)[number] & { isWanted: boolean; treatedDidBetter: boolean; isSwapped: boolean };

function worldOf(seed: number) {
  const random = generator(seed);
  const cases: Case[] = MEASURES.flatMap((each) =>
    [true, false].map((isWanted) => ({
      ...each,
      isWanted,
      treatedDidBetter: random(2) === 0,
      // The second seed swaps those that the first does not.
      isSwapped: (seed + MEASURES.indexOf(each) + Number(isWanted)) % 2 === 0,
    })),
  );
  const tableOf = ({ measure, type, isWanted, treatedDidBetter }: Case, at: number): Table => {
    const [more, less] = [50 + random(10), 20 + random(10)];
    const values = isWanted === treatedDidBetter ? [more, less] : [less, more];
    const outcome = { listed: `o${at}` };
    if (type === 'estimate') {
      const inverted = random(2) === 0;
      const ratio = Number((inverted ? values[1]! / values[0]! : values[0]! / values[1]!).toFixed(2));
      return hazardRatio({ ...outcome, estimateType: measure }, ratio, inverted ? { inverted } : {});
    }
    const rowOf = (value: number) =>
      ({
        events: { events: value, participants: 100 },
        rate: { eventCount: value, personTime: '200' },
        meanSd: { mean: `${value}`, sd: '15', participants: 100 },
      })[type as 'events'];
    return { outcome, rows: values.map(rowOf) };
  };
  // A released direction beside an event is in the outcome's own words, and may point either way.
  const outcomes = cases.map(({ type, isWanted }): Schemas['ListedOutcome'] =>
    type === 'meanSd'
      ? { type, direction: isWanted ? 'higher' : 'lower' }
      : {
          type,
          event: { name: 'the event', is: isWanted ? 'wanted' : 'unwanted' },
          direction: ([undefined, 'lower', 'higher'] as const)[random(3)],
        },
  );
  return { cases, outcomes, studies: [0, 1].map(() => cases.map(tableOf)) };
}

type World = ReturnType<typeof worldOf>;
type Names = { outcomes: string[]; arms: [string, string]; studies: string[] };

const listOf = ({ outcomes }: World, names: string[]): Listed[] =>
  outcomes.map((outcome, at) => ({ id: `o${at}`, label: names[at]!, outcome }));

/** Each case gets an analysis and a rated row. The second table compares the arms the other way round. */
async function reviewOf(world: World, names: Names): Promise<Meanings> {
  const studies = world.studies.map((tables, at) => ({ id: names.studies[at], arms: names.arms, tables }));
  const made = await Meanings.of(daemon, listOf(world, names.outcomes), studies);
  await made.sortArms([names.arms[0]], [names.arms[1]]);
  for (const isSwapped of [false, true]) {
    const compared = { interventionId: isSwapped ? 'i1' : 'i0', comparatorId: isSwapped ? 'i0' : 'i1' };
    const rows = [];
    for (const [at, each] of world.cases.entries()) {
      if (each.isSwapped !== isSwapped) continue;
      const analysisId = await made.analyse(names.outcomes[at]!, each.measure, { ...compared, ...each.settings });
      const shown =
        each.type === 'meanSd'
          ? { scale: { unit: 'points', sd: '15', mean: '40', source: 'A cohort' } }
          : { followUp: '1 year', risks: [{ per1000: each.measure === 'RD' ? '500' : '200', source: 'A cohort' }] };
      rows.push({ id: `r${at}`, outcome: names.outcomes[at], analysisId, ...shown });
    }
    await made.post('grade-tables', { definition: { ...compared, rows } });
  }
  for (const { id, rows } of (await summaryOf(made.review)).tables)
    for (const row of rows)
      await made.post(`grade-tables/${id}/rate`, { ...seen(row), judgement: { ...judgement(), size: 'moderate' } });
  return made;
}

/** By case, with the names replaced by their roles. */
async function conclusionsOf(made: Meanings, names: Names) {
  const rows = (await summaryOf(made.review)).tables.flatMap((table) => table.rows);
  const found = [];
  for (const [at, outcome] of names.outcomes.entries()) {
    const row = rows.find(({ id }) => id === `r${at}`)!;
    const result = await pooled(made.review, row.analysisId!);
    assert.equal(row.effects.length, 1, JSON.stringify([result.analysis.definition, result.studies]));
    const roles = { [outcome]: 'OUTCOME', [names.arms[0]]: 'TREATED', [names.arms[1]]: 'CONTROL' };
    const masked = (text: string) =>
      Object.entries(roles).reduce((each, [name, role]) => each.replace(new RegExp(name, 'i'), role), text);
    found.push({
      estimate: result.pooled!.estimate,
      rowCount: result.rows.length,
      sides: sidesOf(result).map(masked),
      difference: Number(row.effects[0]!.difference!.estimate),
      state: row.state,
      statement: masked(row.statement!),
    });
  }
  return found;
}

const plainNames = ({ cases }: World): Names => ({
  outcomes: cases.map((_, at) => `Measure ${at + 10}`),
  arms: ['Alpha', 'Omega'],
  studies: ['S0', 'S1'],
});

const MISLEADING = (
  'Mortality|Overall survival|Cure|Relapse|Serious harms|Quality of life|Baseline|Not reported|Total|Lower is better|' +
  'Higher is better|Stroke|Freedom from stroke|Hospital admission|Gesamtüberleben|死亡率|Выздоровление|Décès|الوفاة|Bleeding'
).split('|');

function misleadingNames(seed: number): Names {
  const random = generator(seed + 100);
  const left = [...MISLEADING];
  const arms: Names['arms'][] = [
    ['Placebo', 'Active drugs and devices'],
    ['Usual care', '新薬'],
  ];
  return {
    outcomes: MISLEADING.map(() => left.splice(random(left.length), 1)[0]!),
    arms: arms[seed % 2]!,
    studies: ['Subtotal', 'Excluded 2020'],
  };
}

/** Whether the sentence calls the first-named group the better one. */
function praises(statement: string, isWanted: boolean): boolean {
  const verb = /improve|worsen|reduc|increase/.exec(statement)![0];
  if (verb === 'reduc' || verb === 'increase') return (verb === 'increase') === isWanted;
  return verb === 'improve';
}

function assertSame(actual: object[], expected: object[]): void {
  for (const [at, each] of expected.entries()) assert.equal(JSON.stringify(actual[at]), JSON.stringify(each));
}

for (const seed of SEEDS) {
  const world = worldOf(seed);
  let plain: Awaited<ReturnType<typeof conclusionsOf>>;

  test(`seed ${seed}: the plot, the absolute effect and the sentence agree on who did better`, async () => {
    plain = await conclusionsOf(await reviewOf(world, plainNames(world)), plainNames(world));
    for (const [at, each] of world.cases.entries()) {
      const { estimate, rowCount, sides, difference, statement } = plain[at]!;
      const about = JSON.stringify([each, plain[at]]);
      const firstDidBetter = each.treatedDidBetter !== each.isSwapped;
      const isDifference = ['RD', 'MD', 'SMD'].includes(each.measure) && !each.settings;
      const side = sides[Number(estimate) < (isDifference ? 0 : 1) ? 0 : 1];
      assert.equal(rowCount, 2, about);
      assert.equal(side, each.treatedDidBetter ? 'Favours TREATED' : 'Favours CONTROL', about);
      assert.equal(difference > 0, firstDidBetter === each.isWanted, about);
      assert.match(statement, each.isSwapped ? /CONTROL/ : /TREATED/, about);
      assert.equal(praises(statement, each.isWanted), firstDidBetter, about);
    }
  });

  test(`seed ${seed}: misleading and foreign names change no number, side or conclusion`, async () => {
    const names = misleadingNames(seed);
    const made = await reviewOf(world, names);
    assertSame(await conclusionsOf(made, names), plain);

    // Every outcome takes its neighbour's name, and the arms are corrected.
    const outcomes = [...names.outcomes.slice(1), names.outcomes[0]!];
    await made.list(listOf(world, outcomes));
    for (const at of world.studies.keys())
      await made.renameArms(at, { [names.arms[0]]: 'Sham', [names.arms[1]]: 'Treatment' });
    assertSame(await conclusionsOf(made, { ...names, outcomes }), plain);
  });
}
