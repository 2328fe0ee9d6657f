// A name is only a label. Separators within it, such as commas, " at " and "#2", move no number.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { pooled, proposed, redefine } from './support/analyses.js';
import type { Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { start, taskPath } from './support/gold.js';
import { counts, JUDGED, Meanings, means, questionsOf as formOf, type Listed, type Study } from './support/meaning.js';
import { ask } from './support/outcome-form.js';
import { republish } from './support/publishing.js';
import { generator } from './support/random.js';
import { seeds } from './support/renaming.js';
import type { Tree } from './support/results.js';
import { body } from './support/screening.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

const PLAIN = {
  pain: 'Pain',
  ache: 'Ache',
  rash: 'Rash',
  early: 'Discharge',
  late: 'Recall',
  drug: 'Drug',
  dose: 'Dose',
  placebo: 'Placebo',
  home: 'Home',
  ward: 'Ward',
  mild: 'Mild',
  severe: 'Severe',
  study: 'Lee',
  analysis: 'Main',
  treated: 'Active',
  untreated: 'Inactive',
};
type Names = typeof PLAIN;

const ENDINGS = [', $', ',5', ' at $', ' #2', ' ($)', ' (2)', ' [$]', ' v $', ': $', ', $ at $ #2 ($) v $'];

/** Within each kind, one name begins with another and a separator. So a cut at that separator finds the wrong one. */
function punctuated(seed: number): Names {
  const random = generator(seed * 7919);
  const extended = (name: string, word: string) => name + ENDINGS[random(ENDINGS.length)]!.replaceAll('$', word);
  const own = (key: keyof Names) => extended(PLAIN[key], key);
  const [pain, early, drug, home, mild, treated] = (['pain', 'early', 'drug', 'home', 'mild', 'treated'] as const).map(
    own,
  ) as [string, string, string, string, string, string];
  return {
    pain,
    // It may be how the labels of the first outcome's results begin.
    ache: random(2) === 0 ? `${pain}, ${early}` : `${extended(pain, 'ache')} b`,
    rash: `${extended(pain, 'rash')} c`,
    early,
    late: extended(early, 'late'),
    drug,
    dose: extended(drug, 'dose'),
    placebo: `${extended(drug, 'placebo')} p`,
    home,
    ward: extended(home, 'ward'),
    mild,
    severe: extended(mild, 'severe'),
    study: own('study'),
    analysis: own('analysis'),
    treated,
    untreated: extended(treated, 'untreated'),
  };
}

const HARM: Listed['outcome'] = { type: 'events', event: { name: 'harm', is: 'unwanted' } };
const SUBGROUP = ask('subgroup', 'text', 'outcome');

const listOf = ({ pain, ache }: Names): Listed[] => [
  { id: 'pain', label: pain, outcome: HARM },
  { id: 'ache', label: ache, outcome: HARM },
];

function questionsOf({ home, ward }: Names): object[] {
  const options = Object.entries({ home, ward }).map(([id, label]) => ({ id, label }));
  return [...JUDGED, SUBGROUP, { id: 'setting', label: 'Setting', kind: 'choice', options }];
}

function studiesOf(names: Names): Study[] {
  const { pain, ache, rash, early, late, drug, dose, placebo, mild, severe } = names;
  const table = (time: string, outcome: Tree, ...events: number[]) => ({ ...counts(outcome, ...events), time });
  const judged = (risks: Record<string, string>) => ({
    instances: Object.entries(risks).map(([assessed, biasOverall]) => ({ assessed, biasOverall })),
  });
  const [PAIN, ACHE, RASH] = [{ listed: 'pain' }, { listed: 'ache' }, { outcome: rash }];
  const studies: Study[] = [
    {
      arms: [drug, placebo],
      tables: [
        table(early, { ...PAIN, subgroup: mild }, 10, 21),
        table(early, { ...PAIN, subgroup: severe }, 32, 43),
        table(early, RASH, 14, 5),
      ],
      more: { setting: 'home', assessed: judged({ [`${pain} at ${early}`]: 'Low', [`${rash} at ${early}`]: 'High' }) },
    },
    {
      arms: [drug, dose, placebo],
      tables: [table(early, PAIN, 11, 17, 30), table(late, PAIN, 23, 29, 37), table(early, ACHE, 7, 9, 19)],
      more: {
        setting: 'ward',
        assessed: judged({ [`${pain} at ${late}`]: 'High', [`${ache}, per protocol`]: 'High' }),
      },
    },
    {
      arms: [dose, placebo],
      tables: [table(early, PAIN, 41, 47), table(early, ACHE, 13, 31), table(early, RASH, 8, 6)],
      more: { setting: 'ward', assessed: judged({ [pain]: 'High', [ache]: 'Low', [rash]: 'Low' }) },
    },
  ];
  return studies.map((study, at) => ({ ...study, id: `${at} ${names.study}` }));
}

function settingsOf({ pain, ache, rash, early, late, home, ward, mild, severe }: Names, study: string) {
  const chosen = (...subgroups: string[]) => ({
    choices: [{ studyId: study, results: subgroups.map((each) => `${pain}, ${early}, ${each}, events`) }],
  });
  const both = chosen(mild, severe);
  return {
    'both subgroups': both,
    'one subgroup': chosen(mild),
    'no choice': {},
    'by participants': { subgroupsWithin: 'participants', totals: 'all' },
    'by option': { ...both, subgroupQuestionId: 'setting', subgroups: [{ name: ward }, { name: home }] },
    'by arm': { ...both, subgroupsWithin: 'arm', sharedControl: 'divided' },
    'by time': { ...both, times: [early, late], subgroupsWithin: 'time' },
    'by outcome': { ...both, outcomes: [pain, ache, rash], subgroupsWithin: 'outcome' },
    'low risk': { ...both, withoutHighRisk: true },
    'low risk, later': { times: [late], withoutHighRisk: true },
    'low risk, typed outcome': { outcomes: [rash], withoutHighRisk: true },
    'low risk, listed judgement': { outcomes: [ache], withoutHighRisk: true, biasResults: [`${ache}, per protocol`] },
  };
}

async function reviewNamed(names: Names) {
  const made = await Meanings.of(daemon, listOf(names), studiesOf(names), questionsOf(names));
  const { version } = (await proposed(made.review)).sorting;
  const interventions = [names.treated, names.untreated].map((name, at) => ({ id: `i${at}`, name }));
  const arms = [names.drug, names.dose, names.placebo].map((arm, at) => ({ arm, interventionId: `i${at >> 1}` }));
  await made.post('interventions', { sorting: { version, interventions, arms } });
  const ids = new Map<string, string>();
  for (const [what, settings] of Object.entries(settingsOf(names, made.review.studies[0]!))) {
    const common = { name: `${names.analysis} ${ids.size}`, times: [names.early] };
    ids.set(what, await made.analyse(names.pain, 'RR', { ...common, ...settings }));
  }
  const rounded = (estimate?: string) => estimate && Number(estimate).toFixed(6);
  async function numbers() {
    const all: Record<string, Record<'rows' | 'subtotals' | 'reasons' | 'total', unknown>> = {};
    for (const [what, id] of ids) {
      const result: Schemas['AnalysisResult'] = await made.get(`analyses/${id}/result`);
      const position = (study: string) => made.review.studies.indexOf(study);
      all[what] = {
        rows: result.rows.map((row) => `${position(row.studyId)} ${rounded(row.estimate)} ${row.riskOfBias}`).sort(),
        subtotals: result.subgroups.map((subgroup) => rounded(subgroup.pooled?.estimate)).sort(),
        reasons: result.studies.map((study) => `${position(study.id)} ${study.reason ?? 'pooled'}`).sort(),
        total: rounded(result.pooled?.estimate),
      };
    }
    return all;
  }
  return { made, numbers };
}

let plain: ReturnType<Awaited<ReturnType<typeof reviewNamed>>['numbers']> | undefined;
const plainNumbers = () => (plain ??= reviewNamed(PLAIN).then(({ numbers }) => numbers()));

test('the plain names pool what the review chose', async () => {
  const reasons = Object.entries(await plainNumbers()).map(([what, { reasons }]) => `${what}: ${reasons}`);
  assert.deepEqual(
    reasons.filter((line) => /^(both|no choice|low risk)/.test(line)),
    [
      'both subgroups: 0 pooled,1 pooled,2 pooled',
      'no choice: 0 needsChoice,1 pooled,2 pooled',
      'low risk: 0 pooled,1 notJudged,2 highRisk',
      'low risk, later: 0 notJudged,1 highRisk,2 highRisk',
      'low risk, typed outcome: 0 highRisk,1 notReported,2 pooled',
      'low risk, listed judgement: 0 notReported,1 highRisk,2 pooled',
    ],
  );
});

for (const seed of seeds(6))
  test(`separators in every kind of name move no number, also after a rename (seed ${seed})`, async () => {
    const names = punctuated(seed);
    const { made, numbers } = await reviewNamed(names);
    const expected = await plainNumbers();
    assert.deepEqual({ names, numbers: await numbers() }, { names, numbers: expected });

    await made.list(listOf({ ...names, pain: `Sore${names.pain}` }));
    assert.deepEqual({ names, renamed: await numbers() }, { names, renamed: expected });

    await made.list(listOf({ ...names, ache: `Dull${names.ache}` }));
    assert.deepEqual({ names, renamedAgain: await numbers() }, { names, renamedAgain: expected });
  });

const death: Listed = { id: 'a', label: 'Death', outcome: HARM };

test('the subgroups “Grade 1” and “Grade 1,5” pool as “Grade 1” and “Grade 1.5” do', async () => {
  for (const other of ['Grade 1.5', 'Grade 1,5']) {
    const tables = [
      counts({ listed: 'a', subgroup: 'Grade 1' }, 20, 10),
      counts({ listed: 'a', subgroup: other }, 27, 22),
    ];
    const made = await Meanings.of(daemon, [death], [{ arms: ['Drug', 'Placebo'], tables }], [SUBGROUP]);
    await made.sortArms(['Drug'], ['Placebo']);
    const id = await made.analyse('Death', 'RR');
    const [{ id: studyId, options }] = (await pooled(made.review, id)).studies as [Schemas['AnalysisStudy']];
    const { pooled: total } = await redefine(made.review, id, { choices: [{ studyId, results: options }] });
    assert.equal(Number(total!.estimate).toFixed(2), '1.47', other);
  }
});

test('a chosen result follows a corrected unit, also if its subgroup is called like that', async () => {
  const pain = (unit: string): Listed => ({ id: 'p', label: 'Pain', outcome: { type: 'meanSd', unit } });
  const tables = ['in', 'out'].map((subgroup, at) => means({ listed: 'p', subgroup }, 30 + at, 40));
  const made = await Meanings.of(daemon, [pain('in')], [{ arms: ['Drug', 'Placebo'], tables }], [SUBGROUP]);
  await made.sortArms(['Drug'], ['Placebo']);
  const choices = [{ studyId: made.review.studies[0], results: ['Pain, 1 year, in, means, in'] }];
  const id = await made.analyse('Pain', 'MD', { unit: 'in', choices });
  await republish(made.review, formOf([{ ...pain('cm'), label: 'Ache' }], [SUBGROUP]), { correctedUnits: ['p'] });
  const { analysis, rows } = await pooled(made.review, id);
  assert.deepEqual(analysis.definition.choices![0]!.results, ['Ache, 1 year, in, means, cm']);
  assert.equal(Number(rows[0]!.estimate), -10);
});

test('an arm that is called “Vaccine #1” prints as itself', async () => {
  const study = { arms: ['Vaccine #1', 'Placebo'], tables: [counts({ listed: 'a' }, 20, 40)] };
  const made = await Meanings.of(daemon, [death], [study]);
  await made.sortArms(['Vaccine #1'], ['Placebo']);
  await made.analyse('Death', 'RR');
  const { text } = await made.review.admin.get(`${made.review.path}/exports/manuscript.md`);
  assert.match(text, /Vaccine \\?#1/);
  assert.doesNotMatch(text, /Vaccine(?! \\?#1)/);
});

test('final answers, a session and the comparison give the present name of a renamed outcome', async () => {
  const cure: Listed = { id: 'b', label: 'Cure', outcome: HARM };
  const tables = [
    counts({ listed: 'a', outcome: 'Death' }, 20, 40),
    counts({ listed: 'a', outcome: 'OS' }, 21, 41),
    counts({ outcome: 'Cure' }, 5, 6),
    counts({ outcome: 'Rash' }, 7, 8),
  ];
  const made = await Meanings.of(daemon, [death, cure], [{ arms: ['Drug', 'Placebo'], tables }]);
  const task = taskPath(made.review);
  assert.equal((await body(made.review.admin.get(`${task}/gold`))).presentNames, undefined);

  await made.list([
    { ...death, label: 'Cure' },
    { ...cure, label: 'Recovery' },
  ]);
  const gold: Schemas['GoldView'] = await body(made.review.admin.get(`${task}/gold`));
  const session: Schemas['SessionView'] = await body(made.reviewer.get(`${task}/session`));
  const { view } = await start(made.review.admin, task);
  for (const [{ presentNames = [] }, places] of [
    [gold, gold.answers],
    [session, session.answers],
    [view, view.rows],
  ] as const) {
    assert.deepEqual(presentNames.map(({ question, value, name }) => `${question} ${value}: ${name}`).sort(), [
      'listed a: Cure',
      'listed a: Cure',
      'outcome Cure: Recovery',
      'outcome Death: Cure',
    ]);
    const paths = places.map(({ path }) => JSON.stringify(path));
    assert.ok(presentNames.every(({ path }) => paths.includes(JSON.stringify(path))));
  }
});
