// A small pooled review, and a change of every kind that a report can depend on.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { confirm } from './analyses.js';
import type { Caller, Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { deleteProject, dump, load } from './dump.js';
import { importCsv } from './flow.js';
import { approve, start, taskPath } from './gold.js';
import { judgement, seen, stateKind, summaryOf } from './grade.js';
import { merge, split } from './merging.js';
import { png } from './outside.js';
import { republish, settled } from './publishing.js';
import { complete } from './results.js';
import { markRetracted } from './retractions.js';
import { Review } from './review.js';
import { body, Screening } from './screening.js';
import { OwnScript } from './scripts.js';
import { TRIAL_QUESTIONS, trialWith } from './trials.js';

const TRIALS = 4;
const UNSCREENED = 24;

type Answer = Schemas['GoldAnswer'];
/** Calls `pause` between its steps. It leaves every trial included, with current gold. */
type Change = (pause: () => Promise<void>) => Promise<unknown>;

const questionsWith = (outcome: string, risk: string) =>
  TRIAL_QUESTIONS.map((question) => {
    const [first, ...others] = question.options ?? [];
    if (question.id === 'listed') return { ...question, options: [{ ...first!, label: outcome }] };
    if (question.id === 'biasOverall') return { ...question, options: [{ ...first!, label: risk }, ...others] };
    return question;
  });

/** Makes it the review's form and stage. */
async function addForm(review: Review, screening: Screening, name: string, outcome: string): Promise<void> {
  const { admin, path } = review;
  const form = { name, capacity: { target: 2 }, questions: questionsWith(outcome, 'Low') };
  review.form = (await body(admin.post(`${path}/forms`, form))).id;
  const stage = { name, formId: review.form, requiresInclude: screening.profile };
  review.stage = (await body(admin.post(`${path}/stages`, stage))).id;
  await body(admin.post(`${path}/forms/${review.form}/publications`, { baseVersion: 2 }));
}

export class ChangingReview {
  analysis = '';
  version = '';
  run = '';
  /** Two counts and themes, and scripts and outside results of the form's answers and of the analysis. */
  readonly syntheses: string[] = [];
  readonly #trials: string[] = [];
  readonly #unscreened: string[] = [];
  #formVersion = 1;
  #outcome = 'Pain';
  #count = 0;
  #table = '';

  private constructor(
    readonly review: Review,
    /** The first is an administrator too. */
    readonly pair: [Caller, Caller],
    readonly screening: Screening,
    private readonly random: (below: number) => number,
  ) {}

  static async of(daemon: Daemon, random: (below: number) => number): Promise<ChangingReview> {
    const review = await stateKind(await Review.create(daemon));
    const screening = await Screening.add(review, { agreement: { mode: 'dual' } });
    await addForm(review, screening, 'Data', 'Pain');
    const pair: [Caller, Caller] = [await review.member('admin', 'reviewer'), await review.member('reviewer')];
    const made = new ChangingReview(review, pair, screening, random);
    made.#unscreened.push(...(await made.#addRecords(UNSCREENED)));
    for (let i = 0; i < TRIALS; i++) await made.#addTrial();
    made.analysis = await confirm(review);
    const { definition } = (await summaryOf(review)).proposals[0]!;
    made.#table = (await made.#post('grade-tables', { definition })).id;
    return made;
  }

  async addSyntheses(): Promise<void> {
    const formId = this.review.form;
    const ofAnalysis = ['rows', 'network'].map((name) => ({ export: name, analysisId: this.analysis }));
    const definitions = [
      { counts: { formId, rows: { questionId: 'children' }, display: 'table' } },
      { counts: { formId, rows: { questionId: 'arm' }, columns: { questionId: 'control' }, display: 'table' } },
      { themes: { formId, questionId: 'arm', themes: [], statements: [] } },
      { script: { inputs: [{ name: 'results', export: 'results', formId }] } },
      { outside: { source: { export: 'results', formId } } },
      { script: { inputs: ofAnalysis.map((source) => ({ name: source.export, ...source })) } },
      ...ofAnalysis.map((source) => ({ outside: { source } })),
    ];
    for (const [at, members] of definitions.entries())
      this.syntheses.push((await this.#post('syntheses', { definition: { name: `Synthesis ${at}`, ...members } })).id);
    for (const script of [this.#script(), new OwnScript(this.review, this.syntheses[5]!)])
      await script.run({ 'scripts/model.R': 'fit <- 1\n' });
  }

  #script = () => new OwnScript(this.review, this.syntheses[3]!);

  async #editSynthesis(at: number, kind: 'counts' | 'themes', members: object): Promise<void> {
    const path = `syntheses/${this.syntheses[at]}`;
    const { version, definition } = (await this.#get(`${path}/result`)).synthesis;
    const next = { ...definition, [kind]: { ...definition[kind], ...members } };
    await this.#post(path, { baseVersion: version, definition: next });
  }

  #get = (path: string) => body(this.review.admin.get(`${this.review.path}/${path}`));
  #post = (path: string, request: object = {}) => body(this.review.admin.post(`${this.review.path}/${path}`, request));
  #pick = <Item>(items: Item[]) => items[this.random(items.length)]!;
  #newMean = () => `${20 + this.#count++}`;

  /** Each names one of two registrations in its abstract. */
  async #addRecords(count: number): Promise<string[]> {
    const rows = Array.from({ length: count }, () => this.#count++).map((n) => ({
      title: `Trial ${n}`,
      abstract: `Registered as NCT0000000${n % 2}.`,
      authors: `Author${n}, A.`,
      year: 2000,
      doi: `10.1000/${n}`,
    }));
    await this.review.addStudies(rows);
    return this.review.studies.slice(-count);
  }

  async #vote(reviewer: Caller, study: string, decision: string): Promise<void> {
    const { own } = await this.screening.read(reviewer, study);
    await body(this.screening.decide(reviewer, study, decision, own && { baseDecision: own.id }));
  }

  async #exclude(study: string): Promise<void> {
    for (const reviewer of this.pair) await this.#vote(reviewer, study, 'exclude');
  }

  async #addTrial(): Promise<void> {
    const [study = ''] = await this.#addRecords(1);
    const answers = { biasOverall: this.#pick(['Low', 'High']), children: this.random(2) === 0 };
    const trial = trialWith(
      { '8 weeks': [Number(this.#newMean()), 10] },
      { outcome: { listed: 'pain' }, study: answers },
    );
    for (const reviewer of this.pair) await this.#vote(reviewer, study, 'include');
    for (const reviewer of this.pair) await complete(this.review, reviewer, study, trial(), this.#formVersion);
    await approve(this.review);
    this.#trials.push(study);
  }

  /** Changes the drug's mean, or the drug's name. */
  async #amend(reviewer: Caller, study: string, question: 'mean' | 'arm', value: string): Promise<void> {
    const path = this.review.session(study);
    const session = await body(reviewer.get(path));
    const isOfDrug = (each: Answer) => each.question === question && each.value !== '10' && each.value !== 'Placebo';
    const old: Answer = session.answers.find(isOfDrug);
    const answers = [{ question, path: old.path, baseRevision: old.revision, value }];
    const bases = { stage: this.review.stage, formVersion: this.#formVersion, baseVersion: session.versionId };
    await body(reviewer.post(`${path}/complete`, { ...bases, draft: null, answers }));
  }

  /** With `children`, the final answer to that question may differ from both reviewers'. */
  async #reconcile(study: string, children?: boolean): Promise<void> {
    const task = taskPath(this.review, study);
    const { bases } = await start(this.review.admin, task);
    const answers = children === undefined ? [] : [{ question: 'children', value: children, baseRevision: null }];
    await body(
      this.review.admin.post(`${task}/task/complete`, { ...bases, resolution: { answers }, reason: 'Reread' }),
    );
  }

  async #correct(study: string, question: 'mean' | 'arm', value: string, pause: () => Promise<void>): Promise<void> {
    await this.#amend(this.pair[0], study, question, value);
    await pause();
    await this.#amend(this.pair[1], study, question, value);
    await this.#reconcile(study);
  }

  async #editStudy(study: string, set: object): Promise<void> {
    const { metadataVersion } = await this.#get(`studies/${study}`);
    await this.#post(`studies/${study}/correction`, { metadataVersion, set });
  }

  readonly changes: Record<string, Change> = {
    vote: () => this.#vote(this.pair[1], this.#unscreened.pop()!, 'exclude'),
    records: async () => this.#unscreened.push(...(await this.#addRecords(this.#pick([2, 12])))),
    exclusion: async (pause) => {
      const study = this.#pick(this.#trials);
      await this.#exclude(study);
      await pause();
      for (const reviewer of this.pair) await this.#vote(reviewer, study, 'include');
    },
    correction: (pause) => this.#correct(this.#pick(this.#trials), 'mean', this.#newMean(), pause),
    renamedArm: (pause) => this.#correct(this.#pick(this.#trials), 'arm', `Drug ${this.#count++} mg`, pause),
    overruling: async (pause) => {
      const study = this.#pick(this.#trials);
      for (const children of [true, false]) {
        const { goldId } = await body(this.review.admin.get(`${taskPath(this.review, study)}/gold`));
        await body(
          this.review.admin.post(`${taskPath(this.review, study)}/gold/retract`, {
            baseGold: goldId,
            reason: 'Wrong',
          }),
        );
        if (children) await pause();
        await this.#reconcile(study, children);
        if (children) await pause();
      }
    },
    query: async (pause) => {
      const task = taskPath(this.review, this.#pick(this.#trials));
      const { admin } = this.review;
      const { revision } = (await body(admin.get(`${task}/gold`))).answers[0];
      const { query } = await body(admin.post(`${task}/queries`, { revision, message: 'Table 2 differs.' }));
      await pause();
      await body(admin.post(`${task}/queries/${query.id}/claim`, {}));
      await body(admin.post(`${task}/queries/${query.id}/resolve`, { generation: 1, accept: false, reply: 'No.' }));
    },
    merge: async (pause) => {
      const duplicate = this.#unscreened.pop()!;
      await merge(this.review, duplicate, this.#pick(this.#trials));
      await pause();
      await split(this.review, duplicate);
    },
    removal: async (pause) => {
      const study = this.#pick(this.#trials);
      await this.#post(`studies/${study}/remove`, { reason: 'Wrong paper' });
      await pause();
      await this.#post(`studies/${study}/restore`, { reason: 'No mistake' });
    },
    /* Only the linked report is retracted, which its study's own record does not show. */
    link: async (pause) => {
      const report = this.#unscreened.pop()!;
      const main = { mainReportId: this.#pick(this.#trials) };
      await this.#post(`studies/${report}/link`, main);
      await markRetracted(this.review, report);
      await pause();
      await this.#post(`studies/${report}/unlink`, main);
    },
    /* The new trial's label then gets a letter, although nothing of that study changes. */
    namesake: async (pause) => {
      await this.#addTrial();
      await pause();
      const { authors } = await this.#get(`studies/${this.#trials.at(-1)}`);
      await this.#editStudy(this.#pick(this.#trials.slice(0, -1)), { authors });
    },
    /* A result in a form that no analysis reads is a finding, although no pooled data change. */
    otherForm: async (pause) => {
      const { review } = this;
      const { form, stage } = review;
      const [study = ''] = await this.#addRecords(1);
      for (const reviewer of this.pair) await this.#vote(reviewer, study, 'include');
      await addForm(review, this.screening, `Form ${this.#count++}`, this.#outcome);
      const other = { form: review.form, stage: review.stage };
      Object.assign(review, { form, stage });
      await pause();
      Object.assign(review, other);
      const trial = trialWith({ '8 weeks': [12, 10] }, { outcome: { listed: 'pain' } });
      for (const reviewer of this.pair) await complete(review, reviewer, study, trial());
      await approve(review);
      Object.assign(review, { form, stage });
      const { findings }: Schemas['ReviewChecks'] = await this.#get('checks?uncached=true');
      assert.ok(findings.some(({ cause }) => cause === 'otherForm'));
      await pause();
      await this.#post(`studies/${study}/remove`, { reason: 'Wrong paper' });
    },
    retraction: () => markRetracted(this.review, this.#pick(this.#trials)),
    /* One row matches a trial, which adds a citation and changes no study. Undoing it deletes that citation. */
    import: async (pause) => {
      const { title, doi } = await this.#get(`studies/${this.#pick(this.#trials)}`);
      const { id } = await importCsv(this.review, `title,doi\n${title},${doi}\nImported ${this.#count++},\n`);
      await settled(this.review);
      await pause();
      await body(this.review.admin.finish(`${this.review.path}/imports/${id}/undo`));
    },
    publication: async () => {
      this.#outcome = `Pain ${this.#count++}`;
      const questions = questionsWith(this.#outcome, this.#pick(['Low', 'Low risk']));
      await republish(this.review, questions, { policy: { completed: 'keepCounted' } });
      this.#formVersion++;
    },
    analysis: async () => {
      const { items }: Schemas['AnalysisList'] = await this.#get('analyses');
      const { version, definition } = items[0]!;
      const exclusions = [{ studyId: this.#pick(this.#trials), reason: `Outlier ${this.#count++}` }];
      await this.#post(`analyses/${this.analysis}`, {
        baseVersion: version,
        definition: { ...definition, exclusions },
      });
    },
    rating: async () => {
      const row = (await summaryOf(this.review)).tables[0]!.rows[0]!;
      const steps = judgement({ imprecision: [1, `Few participants ${this.#count++}`] });
      await this.#post(`grade-tables/${this.#table}/rate`, { ...seen(row), judgement: steps });
      assert.equal((await summaryOf(this.review, '?uncached=true')).tables[0]!.rows[0]!.state, 'current');
    },
    synthesis: async (pause) => {
      const counts = { formId: this.review.form, rows: { questionId: 'children' }, display: 'table' };
      const { id } = await this.#post('syntheses', { definition: { name: 'Children', counts } });
      await pause();
      await this.#post(`syntheses/${id}/delete`, { baseVersion: 1 });
    },
    countedQuestion: async (pause) => {
      await this.#editSynthesis(0, 'counts', { rows: { publicationYear: true } });
      await pause();
      await this.#editStudy(this.#pick(this.#trials), { year: 1900 + this.#count++ });
      await pause();
      await this.#editSynthesis(0, 'counts', { rows: { questionId: 'children' } });
    },
    themedQuestion: async (pause) => {
      await this.#editSynthesis(2, 'themes', { questionId: 'time' });
      await pause();
      await this.#editSynthesis(2, 'themes', { questionId: 'arm' });
    },
    scriptInput: async (pause) => {
      const input = { name: 'results', export: 'results' as const, formId: this.review.form };
      await body(this.#script().edit({ inputs: [{ ...input, name: 'other' }] }));
      await pause();
      await body(this.#script().edit({ inputs: [input] }));
      const files = { 'scripts/model.R': `fit <- ${this.#count++}\n`, 'figures/fit.png': png(this.#count, 30) };
      await this.#script().run(files, { items: [{ kind: 'figure', name: 'fit', place: 'paper' }] });
    },
    /* It takes a study out of the agreement, and writes no Study. */
    exposure: async () => {
      const session = this.review.session(this.#trials.at(-1));
      const [own, other] = [await body(this.pair[0].get(session)), await body(this.pair[1].get(session))];
      const revisions = [other.answers[0].revision];
      await body(this.pair[0].post(`${session}/exposures`, { version: own.versionId, revisions }));
    },
    /* The first vote is hidden from the other reviewer. Her correction then leaves the agreement as it was. */
    conflict: async (pause) => {
      const study = this.#unscreened.pop()!;
      await this.#vote(this.pair[1], study, 'exclude');
      await pause();
      await this.#vote(this.pair[0], study, 'include');
      await pause();
      await this.#vote(this.pair[0], study, 'exclude');
    },
    /* Two others extract a study that she could still extract. */
    hiddenAnswers: async (pause) => {
      const [study = ''] = await this.#addRecords(1);
      for (const reviewer of this.pair) await this.#vote(reviewer, study, 'include');
      const trial = trialWith({ '8 weeks': [12, 10] }, { outcome: { listed: 'pain' } });
      for (const reviewer of [this.pair[1], await this.review.member('reviewer')]) {
        await complete(this.review, reviewer, study, trial(), this.#formVersion);
        await pause();
      }
      await this.#post(`studies/${study}/remove`, { reason: 'Wrong paper' });
    },
    /* The model would keep every study. */
    readings: async (pause) => {
      await this.#exclude(this.#unscreened.pop()!);
      const run = {
        profileVersion: 1,
        model: 'small',
        origin: 'https://models.test',
        prompt: 'Keep the trials.',
      };
      this.run = (await this.#post(`stages/${this.screening.stage}/model-runs`, run)).id;
      const { items }: { items: Schemas['ModelQuestion'][] } = await this.#get(`model-runs/${this.run}/questions`);
      const [last, ...readings] = items.map(({ studyId }) => ({
        studyId,
        answer: 'include',
        reason: 'A trial.',
      }));
      for (const batch of [readings, [last]]) {
        await this.#post(`model-runs/${this.run}/readings`, { readings: batch });
        await pause();
      }
      const { differences }: Schemas['ModelRunReport'] = await this.#get(`model-runs/${this.run}`);
      await this.#post(`model-runs/${this.run}/readings/${differences[0]!.studyId}/review`, { reviewed: true });
    },
    acceptance: async () => {
      const { findings }: Schemas['ReviewChecks'] = await this.#get('checks');
      const { id: findingId, accepted } = this.#pick(findings.filter(({ kind }) => kind !== 'outdatedRating'));
      await (accepted
        ? this.#post('checks/reopen', { findingId })
        : this.#post('checks/accept', { findingId, reason: 'Intended' }));
    },
    version: async (pause) => {
      this.version = (await this.#post('versions', { name: `Version ${this.#count++}` })).id;
      // The command used cached parts. What it stored must be what the records give.
      const changes: Schemas['ReviewChanges'] = await this.#get(`versions/${this.version}/changes?uncached=true`);
      assert.deepEqual(new Set(changes.analyses.map(({ status }) => status)), new Set(['unchanged']));
      await pause();
      await this.#post('update', { versionId: this.version });
    },
    /* Two voters of one name are a finding, which prints that name until one of them is erased. */
    erasure: async (pause) => {
      const voters = [await this.review.member('reviewer'), await this.review.member('reviewer')];
      const study = this.#unscreened.pop()!;
      const name = `Erased ${randomUUID()}`;
      for (const voter of voters) await body(voter.ask('PUT', '/v1/me', { body: { name } }));
      for (const voter of voters) await this.#vote(voter, study, 'exclude');
      await pause();
      await body(voters[0]!.ask('DELETE', `/v1/people/${voters[0]!.id}`));
    },
    /* The project goes back to an earlier state, with the stamps of that time. */
    reload: async (pause) => {
      const file = dump(this.review);
      const later = await this.#addRecords(12);
      await this.#editStudy(this.#pick(this.#trials), { title: 'Deleted with the project', authors: 'Gone, A.' });
      await this.#vote(this.pair[1], later[0]!, 'exclude');
      await pause();
      deleteProject(this.review);
      load(this.review.daemon, file, 0, '--keep-members');
    },
  };

  /** Some changes use up a record. */
  async restock(): Promise<void> {
    if (this.#unscreened.length === 0) this.#unscreened.push(...(await this.#addRecords(UNSCREENED)));
  }
}
