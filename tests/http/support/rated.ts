// The one-row summary of findings of a published review.
import type { Schemas } from './caller.js';
import { judgement, seen, summaryOf } from './grade.js';
import type { Published } from './versions.js';

export class Rated {
  private constructor(
    private readonly published: Published,
    readonly table: string,
  ) {}

  /** The proposed row with these members, at high certainty. */
  static async of(published: Published, members: Partial<Schemas['GradeRow']>): Promise<Rated> {
    const { definition } = (await summaryOf(published.review)).proposals[0]!;
    const rows = [{ ...definition.rows[0], ...members }];
    const rated = new Rated(
      published,
      (await published.post('grade-tables', { definition: { ...definition, rows } })).id,
    );
    await rated.rate();
    return rated;
  }

  async rate(members: Partial<Schemas['GradeJudgement']> = {}, steps: Parameters<typeof judgement>[0] = {}) {
    const row = (await summaryOf(this.published.review)).tables[0]!.rows[0]!;
    const request = { ...seen(row), judgement: { ...judgement(steps), ...members } };
    await this.published.post(`grade-tables/${this.table}/rate`, request);
  }

  async edit(members: Partial<Schemas['GradeRow']>) {
    const { version, definition } = (await summaryOf(this.published.review)).tables[0]!;
    const rows = [{ ...definition.rows[0], ...members }];
    await this.published.post(`grade-tables/${this.table}`, {
      baseVersion: version,
      definition: { ...definition, rows },
    });
  }
}
