// A review of two reviewers and a lead, who use the labels that its form has at the time.

import type { Caller, Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { start, taskPath } from './gold.js';
import { judgement, seen, stateKind, summaryOf } from './grade.js';
import { Labels } from './labels.js';
import { counts, hazardRatio, JUDGED, means, questionsOf, treeOf, type Listed } from './meaning.js';
import { choice } from './outcome-form.js';
import { compute, computedFromRows } from './outside.js';
import { posted, republish, settled } from './publishing.js';
import { complete, type Tree } from './results.js';
import { Review } from './review.js';
import { body } from './screening.js';

/** An outcome's id, and a number for each arm or one hazard ratio. `typedAs` replaces the outcome's present label. */
type Result = { of: string; values: number[]; isTyped?: boolean; typedAs?: string; more?: Tree };
export type Paper = { setting: string; results: Result[]; isUnjudged?: boolean };
/** Names by role. */
export type Arms = { treated: string; other?: string; control: string };
type Answer = Schemas['GoldAnswer'];

export const picked = (of: string, ...values: number[]): Result => ({ of, values });
export const typed = (of: string, ...values: number[]): Result => ({ of, values, isTyped: true });
const rash = (...values: number[]) => ({ ...typed('rash', ...values), more: { direction: 'lower' } });

/** Only the first paper picks Stroke, Survival or Clinic, so the others can be corrected after those are removed. */
const PAPERS: Paper[] = [
  {
    setting: 'clinic',
    results: [
      ...[picked('death', 20, 40), picked('cure', 60, 30), picked('stroke', 5, 20), picked('survival', 0.7)],
      ...[picked('pain', 30, 40), picked('sleep', 66, 60), rash(12, 4)],
    ],
  },
  {
    setting: 'hospital',
    results: [
      typed('death', 10, 40),
      typed('stroke', 6, 15),
      picked('cure', 45, 30),
      picked('pain', 38, 41),
      rash(8, 4),
    ],
  },
  {
    setting: 'hospital',
    results: [
      picked('death', 30, 55, 40),
      { ...picked('death', 9, 50, 28), more: { scale: 'Per protocol' } },
      picked('cure', 50, 21, 41),
    ],
  },
  {
    setting: 'home',
    results: [{ ...typed('death', 44, 40), typedAs: 'Fatalities' }, picked('cure', 33, 30), picked('sleep', 62, 60)],
  },
];

const UNWANTED = { name: 'the event', is: 'unwanted' } as const;
const UNITS: Record<string, string> = { pain: 'mm', sleep: 'minutes' };
const MEANINGS: Record<string, Schemas['ListedOutcome']> = {
  death: { type: 'events', event: UNWANTED },
  cure: { type: 'events', event: { ...UNWANTED, is: 'wanted' } },
  stroke: { type: 'events', event: UNWANTED },
  survival: { type: 'estimate', direction: 'higher', event: UNWANTED },
  pain: { type: 'meanSd', direction: 'lower' },
  sleep: { type: 'meanSd', direction: 'higher' },
  rash: { type: 'events', event: UNWANTED },
};
const RISKS: Record<string, string> = { death: 'High', cure: 'Low', stroke: 'Low', survival: 'High', pain: 'Low' };

const withoutIds = <T>(value: T): T =>
  JSON.parse(JSON.stringify(value, (key, each) => (key === 'ids' ? undefined : each)));

export class LabelledReview {
  readonly labels = new Labels();
  /** For each study, as its reviewers name them and as its final answers do. */
  readonly arms: { extracted: Arms; final: Arms }[] = [];
  /** Ids of what is stored. */
  readonly analyses: Record<string, string> = {};
  readonly outsideResults: string[] = [];
  readonly versions: string[] = [];
  private formVersion = 1;

  private constructor(
    readonly review: Review,
    readonly reviewers: Caller[],
    private readonly judgesInTables: boolean,
  ) {}

  /** Has four final studies, their analyses, ratings and outside results, and a version. */
  static async of(daemon: Daemon, judgesInTables: boolean): Promise<LabelledReview> {
    const review = await stateKind(await Review.create(daemon));
    const reviewers = [await review.member('reviewer'), await review.member('reviewer')];
    const made = new LabelledReview(review, reviewers, judgesInTables);
    await review.addForm({ target: 2 }, made.questions());
    for (const [study, paper] of PAPERS.entries()) {
      await made.extract(study, paper, [0, 1]);
      await made.reconcile(study);
    }
    await made.analyse();
    await made.tabulate();
    for (const name of ['byOutcome', 'bySetting', 'regression'])
      made.outsideResults.push(await computedFromRows(review, made.analyses[name]!));
    await made.conclude();
    await made.saveVersion();
    return made;
  }

  get = (path: string) => body(this.review.admin.get(`${this.review.path}/${path}`));
  post = (path: string, request: object) => body(this.review.admin.post(`${this.review.path}/${path}`, request));

  moveTo(daemon: Daemon): void {
    for (const caller of [this.review.admin, ...this.reviewers]) caller.moveTo(daemon);
  }

  private outcomes(): Listed[] {
    return this.labels.listed('outcome').map(({ id, label }) => {
      const unit = UNITS[id] && this.labels.of(UNITS[id]);
      return { id, label, outcome: { ...MEANINGS[id]!, unit } };
    });
  }

  private questions() {
    const options = this.labels.listed('option').map(({ id, label }) => ({ id, label }));
    return questionsOf(this.outcomes(), [
      { id: 'setting', label: 'Setting', kind: 'choice', options },
      { id: 'remarks', label: 'Remarks', kind: 'text' },
      ...(this.judgesInTables ? [choice('biasOverall', 'outcome', 'Low', 'High')] : JUDGED),
    ]);
  }

  /** Publishes the present labels of the outcomes and units. */
  async publishOutcomes(policy?: Schemas['PublicationPolicyInput']): Promise<void> {
    const { admin, path, form } = this.review;
    await posted(admin, `${path}/forms/${form}/publications`, {
      baseVersion: (await this.get(`forms/${form}`)).version,
      outcomeList: { questionId: 'listed', outcomes: this.outcomes() },
      correctedUnits: Object.keys(UNITS),
      policy,
    });
    await settled(this.review);
    this.formVersion++;
  }

  async publishOptions(): Promise<void> {
    await republish(this.review, this.questions());
    this.formVersion++;
  }

  /** Adds the study if it is new. As in the console, a picked outcome's table is named like it. */
  async extract(study: number, { setting, results, isUnjudged }: Paper, reviewers: number[]): Promise<void> {
    const { review, labels } = this;
    if (review.studies[study] === undefined) await review.addStudies([{ customId: `S${study}` }]);
    const hasOther = results[0]!.values.length === 3;
    const arms = { treated: 'Drug', ...(hasOther && { other: 'Other' }), control: 'Placebo' };
    this.arms[study] = { extracted: arms, final: arms };

    const tables = results.map(({ of, values, isTyped, typedAs, more }) => {
      const outcome: Tree = { outcome: typedAs ?? labels.of(of), ...(!isTyped && { listed: of }), ...more };
      if (this.judgesInTables && RISKS[of]) outcome['biasOverall'] = RISKS[of];
      if (of === 'survival') return hazardRatio(outcome, values[0]!);
      return (UNITS[of] ? means : counts)(outcome, ...values);
    });
    const judged = [...new Set(results.filter(({ of, typedAs }) => RISKS[of] && !typedAs).map(({ of }) => of))];
    const instances = judged.map((of) => ({
      assessed: of === 'cure' ? labels.of(of) : `${labels.of(of)} at 1 year`,
      biasOverall: RISKS[of]!,
    }));
    const more = { setting, remarks: 'None', ...(!this.judgesInTables && !isUnjudged && { assessed: { instances } }) };
    for (const at of reviewers) {
      const tree = treeOf({ arms: Object.values(arms), tables, more });
      await complete(review, this.reviewers[at]!, review.studies[study]!, tree, this.formVersion);
    }
  }

  /** The lead takes what the reviewers agree on, which fails if they differ. She may name the arms herself. */
  async reconcile(study: number, final = this.arms[study]!.extracted): Promise<void> {
    const task = taskPath(this.review, this.review.studies[study]);
    const { view, bases } = await start(this.review.admin, task);
    const names = this.armChanges(study, final);
    const answers = view.rows
      .map(({ question, path, values }) => ({
        question,
        path,
        value: names[String(values[0]!.value)],
        baseRevision: null,
      }))
      .filter(({ question, value }) => question === 'arm' && value !== undefined);
    await body(
      this.review.admin.post(`${task}/task/complete`, { ...bases, resolution: { answers }, reason: 'As printed' }),
    );
    this.arms[study]!.final = final;
  }

  /** The new names, by the names that the reviewers have. */
  private armChanges(study: number, arms: Arms): Record<string, string> {
    const before = Object.entries(this.arms[study]!.extracted) as [keyof Arms, string][];
    return Object.fromEntries(
      before.filter(([role, name]) => arms[role] !== name).map(([role, name]) => [name, arms[role]!]),
    );
  }

  private async edit(
    study: number,
    changesOf: (answers: Answer[]) => object,
    reviewers = this.reviewers,
  ): Promise<void> {
    const path = this.review.session(this.review.studies[study]);
    for (const reviewer of reviewers) {
      const { versionId, answers } = await body(reviewer.get(path));
      const bases = { baseVersion: versionId, formVersion: this.formVersion };
      await body(reviewer.post(`${path}/complete`, { ...this.review.body({}, bases), ...changesOf(answers) }));
    }
  }

  /** The reviewers replace these values of a question. */
  correct(
    study: number,
    id: string,
    values: Record<string, string | number>,
    reviewers = this.reviewers,
  ): Promise<void> {
    return this.edit(
      study,
      (answers) => ({
        answers: answers
          .filter(({ question, value }) => question === id && String(value) in values)
          .map(({ question, path, value, revision }) => ({
            question,
            path,
            value: values[String(value)],
            baseRevision: revision,
          })),
      }),
      reviewers,
    );
  }

  /** One reviewer corrects the treated arm's events and perhaps its name. The lead pairs the arms, and takes his answers. */
  async correctAlone(study: number, [from, to]: [number, number], name?: string): Promise<void> {
    const { admin, studies } = this.review;
    const arms = this.arms[study]!;
    const { treated } = arms.extracted;
    await this.correct(study, 'events', { [from]: to }, this.reviewers.slice(1));
    if (name) await this.correct(study, 'arm', { [treated]: name }, this.reviewers.slice(1));
    const task = taskPath(this.review, studies[study]);
    const { view, bases } = await start(admin, task);
    const pathOf = (id: string, held: string | number) =>
      view.rows.find(({ question, values }) => question === id && values.some(({ value }) => value === held))!.path!;
    const choose = (question: string, held: string | number, value: string | number) => ({
      question,
      path: pathOf(question, held),
      value,
      baseRevision: null,
    });
    const resolution = {
      answers: [choose('events', from, to), choose('arm', treated, name ?? treated)],
      pairs: name ? [{ instance: pathOf('arm', name)[0]!.element, sameAs: pathOf('arm', treated)[0]!.element }] : [],
    };
    await body(admin.post(`${task}/task/complete`, { ...bases, resolution, reason: 'As printed' }));
    arms.final = { ...arms.final, treated: name ?? treated };
  }

  async correctArms(study: number, arms: Arms): Promise<void> {
    await this.correct(study, 'arm', this.armChanges(study, arms));
    this.arms[study]!.extracted = arms;
  }

  /** Both reviewers remove the arm that no analysis compares, with its results. */
  async removeOtherArm(study: number): Promise<void> {
    const { other, ...kept } = this.arms[study]!.extracted;
    const instanceOf = ({ path }: Answer) => path!.at(-1)!.element;
    await this.edit(study, (answers) => {
      const arm = instanceOf(answers.find(({ question, value }) => question === 'arm' && value === other)!);
      const results = answers.filter(({ question, value }) => question === 'resultArm' && String(value) === arm);
      const removed = [arm, ...results.map(instanceOf)];
      const inside = answers.filter(({ path }) => path?.some(({ element }) => removed.includes(element)));
      return { withdrawn: inside.map(({ question, path }) => ({ question, path })) };
    });
    this.arms[study]!.extracted = kept;
  }

  private async analyse(): Promise<void> {
    const { form, studies } = this.review;
    const names = ['Drug', 'Placebo', 'Other'];
    const interventions = names.map((name, at) => ({ id: `i${at}`, name }));
    const rules = names.map((arm, at) => ({ arm, interventionId: `i${at}` }));
    // S1 has exceptions, so its arms may exchange their names. Under the rules, they would have been mixed up.
    const arms = [...rules, ...rules.slice(0, 2).map((rule) => ({ ...rule, studyId: studies[1] }))];
    await this.post('interventions', { sorting: { version: 0, interventions, arms } });
    const grouped = [{ name: 'Fatalities', sortedAs: 'Death' }];
    await this.post('outcome-sorting', { outcomeSorting: { version: 0, outcomes: grouped, times: [] } });

    const choices = [{ studyId: studies[2], results: ['Death, 1 year, events'] }];
    const of = (outcome: string, measure = 'RR') => ({ name: `${outcome} at 1 year`, outcomes: [outcome], measure });
    const subgroups = [{ name: 'Hospital' }, { name: 'Elsewhere', includes: ['Home', 'Clinic'] }];
    const definitions = {
      death: { ...of('Death'), choices },
      survival: of('Survival', 'HR'),
      pain: { ...of('Pain', 'MD'), unit: 'mm' },
      sleep: { ...of('Sleep', 'MD'), unit: 'minutes' },
      rash: { ...of('Rash'), name: 'Skin', event: UNWANTED },
      byOutcome: { ...of('Death'), name: 'Harms', outcomes: ['Death', 'Stroke'], subgroupsWithin: 'outcome', choices },
      bySetting: { ...of('Cure'), subgroupQuestionId: 'setting', subgroups },
      regression: { ...of('Cure'), name: 'Regression', moderators: ['setting'] },
    };
    const shared = { formId: form, biasFormId: form, interventionId: 'i0', comparatorId: 'i1', times: ['1 year'] };
    for (const [name, definition] of Object.entries(definitions))
      this.analyses[name] = (await this.post('analyses', { definition: { ...shared, ...definition } })).id;
  }

  private async tabulate(): Promise<void> {
    const row = (id: string, outcome: string, more = {}) => ({ id, outcome, analysisId: this.analyses[id], ...more });
    const rows = [
      row('death', 'Death'),
      row('survival', 'Survival at 1 year', { followUp: '1 year', risks: [{ per1000: '200', source: 'A cohort' }] }),
      row('pain', 'Pain'),
      row('rash', 'Skin'),
      row('byOutcome', 'Harms: Stroke', { subgroup: 'Stroke' }),
      row('bySetting', 'Recovery: Hospital', { subgroup: 'Hospital' }),
    ];
    await this.post('grade-tables', { definition: { interventionId: 'i0', comparatorId: 'i1', rows } });
  }

  /** Rates each row of findings that has no current rating, and computes the outside results again. */
  async conclude(): Promise<void> {
    const { id, rows } = (await summaryOf(this.review)).tables[0]!;
    for (const row of rows.filter(({ state }) => state !== 'current'))
      await this.post(`grade-tables/${id}/rate`, { ...seen(row), judgement: { ...judgement(), size: 'moderate' } });
    for (const result of this.outsideResults) await compute(this.review, result);
  }

  async saveVersion(): Promise<void> {
    this.versions.push((await this.post('versions', { name: `Version ${this.versions.length + 1}` })).id);
  }

  /** The requests that store the analyses, the sortings and the table of findings as they are. */
  async unchangedRequests(hasIds: boolean): Promise<[path: string, request: object][]> {
    const { items, sorting, outcomeSorting }: Schemas['AnalysisList'] = await this.get('analyses');
    const tables: Schemas['GradeTableList'] = await this.get('grade-tables');
    const update = (folder: string, { id, version, definition }: { id: string; version: number; definition: object }) =>
      [`${folder}/${id}`, { baseVersion: version, definition }] as [string, object];
    const requests: [string, object][] = [
      ...items.map((analysis) => update('analyses', analysis)),
      ...tables.items.map((table) => update('grade-tables', table)),
      ['interventions', { sorting }],
      ['outcome-sorting', { outcomeSorting }],
    ];
    return hasIds ? requests : withoutIds(requests);
  }

  async saveAgain(hasIds: boolean): Promise<void> {
    for (const [path, request] of await this.unchangedRequests(hasIds)) await this.post(path, request);
  }
}
