// An untidy review of aspirin: its searches and papers, and the requests of those who use the API.
import { randomUUID } from 'node:crypto';
import { Caller, type Schemas } from '../../http/support/caller.js';
import { read } from '../../http/support/publishing.js';
import { flatten } from '../../http/support/results.js';
import { Review } from '../../http/support/review.js';
import { body } from '../../http/support/screening.js';
import { ROB_LOW } from '../new_review.js';
import { daemon } from '../stories.js';

export type Search = { source: string; name: string; text: string };
export type Trial = { author: string; arm: string; deaths: [treated: number, control: number] };
export type StageName = 'Title and abstract' | 'Full text' | 'Data extraction';

/** What the lead does, in one client or the other. */
export type Lead = {
  createReview(): Promise<void>;
  importSearch(search: Search): Promise<void>;
  screen(stage: StageName): Promise<void>;
  extract(trial: Trial): Promise<void>;
  finalise(): Promise<void>;
  /** Names the original as the main report, although only the other has final answers. */
  link(extracted: string, original: string): Promise<void>;
  acceptFirstProposal(): Promise<void>;
  addOutcome(name: string): Promise<void>;
};

export const TITLE = 'Aspirin after stroke';
export const TITLES: Record<string, string> = {
  Abbott: 'Aspirin and survival five years after ischaemic stroke',
  Baker: 'Low doses of aspirin in elderly patients with a minor stroke',
  Chen: 'Acetylsalicylic acid for secondary prevention in rural clinics',
  Diaz: 'Early antiplatelet treatment of children with heart defects',
  Evans: 'Design and first results of the northern prevention trial',
};
/** The lead answers Maybe on this abstract. */
export const DOUBTED = 'Chen';
export const TRIALS: Trial[] = [
  { author: 'Abbott', arm: 'Aspirin', deaths: [10, 20] },
  { author: 'Baker', arm: 'Aspirin 100 mg', deaths: [15, 30] },
  { author: 'Chen', arm: 'ASA', deaths: [25, 12] },
  { author: 'Diaz', arm: 'Aspirin', deaths: [2, 40] },
];

const record = (author: string, title = TITLES[author]!) =>
  `TY  - JOUR\nTI  - ${title}\nAU  - ${author}, A.\nPY  - 2020\nJO  - Stroke Trials\nVL  - 7\nSP  - ${author.charCodeAt(0)}\nER  - \n`;
export const MEDLINE: Search = {
  source: 'MEDLINE',
  name: 'medline.ris',
  text: Object.keys(TITLES)
    .map((author) => record(author))
    .join(''),
};
/** A certain duplicate, which shares no identifier with its twin. */
export const EMBASE: Search = { source: 'Embase', name: 'embase.ris', text: record('Baker', `${TITLES['Baker']}.`) };

export const authorOf = (title: string) => Object.keys(TITLES).find((author) => title.startsWith(TITLES[author]!))!;

export class Untidy {
  readonly lead = new Caller(daemon, 'evidenced:create-project');
  review!: Review;
  stages = {} as Record<StageName, Schemas['StageView']>;
  firstQuestions: Schemas['QuestionInput'][] = [];
  /** By first author. */
  studies: Record<string, string> = {};

  async begin(project: string): Promise<void> {
    this.review = Review.of(daemon, this.lead, project);
    for (const stage of (await read(this.review, '/stages')).items) this.stages[stage.name as StageName] = stage;
    const extraction = this.stages['Data extraction'];
    Object.assign(this.review, { stage: extraction?.id, form: extraction?.formId });
  }

  async addPartner(): Promise<Caller> {
    const ben = await this.review.member('reviewer');
    await body(ben.ask('PUT', '/v1/me', { body: { name: 'Ben' } }));
    return ben;
  }

  async readStudies(): Promise<void> {
    for (const { id, title } of (await read(this.review, '/studies')).items) this.studies[authorOf(title)] = id;
  }

  /** The published version of the form. */
  async form() {
    const path = `/forms/${this.review.form}`;
    return read(this.review, `${path}/versions/${(await read(this.review, path)).publishedVersionId}`);
  }

  #decision = (stage: StageName, study: string) =>
    `${this.review.path}/stages/${this.stages[stage].id}/studies/${study}/decision`;

  async screen(person: Caller, stage: StageName): Promise<void> {
    for (const [author, study] of Object.entries(this.studies)) {
      const isUnsure = person === this.lead && stage === 'Title and abstract' && author === DOUBTED;
      await body(
        person.post(this.#decision(stage, study), {
          profileVersion: 1,
          decision: 'include',
          ...(isUnsure && { unsure: true }),
        }),
      );
    }
  }

  async excludeAfterAll(person: Caller, author: string): Promise<void> {
    const path = this.#decision('Full text', this.studies[author]!);
    const baseDecision = (
      await body(
        person.get(
          `${this.review.path}/studies/${this.studies[author]}/profiles/${this.stages['Full text'].profileId}`,
        ),
      )
    ).own.id;
    await body(person.post(path, { profileVersion: 1, decision: 'exclude', reason: 'population', baseDecision }));
  }

  async extract(person: Caller, { author, arm, deaths }: Trial): Promise<void> {
    const { questions } = await this.form();
    const listed = questions.find(({ id }) => id === 'listed').options[0].id;
    const arms = [arm, 'Placebo'].map((name, at) => ({ $id: randomUUID(), arm: name, control: at === 1 }));
    const rows = arms.map(({ $id }, at) => ({
      result: 'Result',
      resultArm: [$id],
      events: deaths[at]!,
      participants: 100,
    }));
    const outcome = {
      outcome: 'Death',
      listed,
      format: 'events',
      ...ROB_LOW,
      time: { instances: [{ time: '1 year', result: { instances: rows } }] },
    };
    const answers = flatten({ design: 'parallel', arm: { instances: arms }, outcome: { instances: [outcome] } });
    await body(person.post(`${this.review.session(this.studies[author])}/complete`, this.review.body({}, { answers })));
  }
}
