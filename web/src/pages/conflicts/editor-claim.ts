// The claim that keeps colleagues out of a comparison. It lasts as long as the page does.
import type { Schemas } from '@evidenced/client';
import { BRIEFLY, PROJECT, type ProjectApi } from '../../api/project-api';
import { refreshReads } from '../../api/query';

export const TASK = '/studies/{study}/forms/{form}/task';

export class EditorClaim {
  #task?: Schemas['TaskView'] | null;
  #isClosed = false;

  constructor(
    readonly api: ProjectApi,
    readonly ids: { study: string; form: string },
  ) {}

  /** The page was left. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  async take(): Promise<void> {
    this.#task = (await this.api.post(`${TASK}/start`, this.ids, {})).task;
    if (this.#isClosed) await this.release();
  }

  /** Runs work that ends the claim itself. Leaving meanwhile releases nothing, or the daemon would refuse the work. */
  async endWith(work: () => Promise<unknown>): Promise<void> {
    const task = this.#task;
    this.#task = undefined;
    try {
      await work();
    } catch (error) {
      this.#task ??= task;
      if (this.#isClosed) void this.release();
      throw error;
    }
  }

  /**
   * The draft stays. Nothing is reported, because a claim that is not released expires, and the daemon refuses to
   * release one that was taken since. An assigned comparison is left alone: a release would end the assignment too.
   */
  async release(): Promise<void> {
    const task = this.#task;
    this.#task = undefined;
    if (!task || task.assignment) return;
    const { client, project } = this.api;
    const { outcome } = await client.commands.send(
      'post',
      `${PROJECT}${TASK}/release`,
      { path: { ...this.ids, project }, body: { generation: task.generation } },
      { ...BRIEFLY, keepalive: true },
    );
    if (outcome === 'Done') await refreshReads(project);
  }

  close(): void {
    this.#isClosed = true;
    void this.release();
  }
}
