// The forms whose input is only in this browser. A closed draft sends nothing, so the user must be led back to it.
import type { TextStore, Timers } from '../environment.js';
import { LocalText } from './local.js';
import { isOurs } from './restore.js';
import { sessionUrl, type SessionPath } from './server.js';
import type { Tab } from './tabs.js';

export type UnsentDraft = SessionPath & {
  /** Another tab typed some of it and may still be open. Opening the draft in this tab leaves that part alone. */
  isInOtherTab: boolean;
};

type Options = { store: TextStore; person: string; tab: () => Promise<Tab>; timers: Timers };

const STUDY_AND_FORM = /\/studies\/([^/]+)\/forms\/([^/]+)\/session:/;

export class UnsentDrafts {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /** Includes open drafts, and conflict copies that only this browser has. Makes no request. */
  async list(project: string): Promise<UnsentDraft[]> {
    const { store, tab, timers } = this.#options;
    const paths = new Map<string, SessionPath>();
    for (const name of store.names().sort()) {
      const match = STUDY_AND_FORM.exec(name);
      if (match !== null) paths.set(match[0], { project, study: match[1]!, form: match[2]! });
    }
    const found: UnsentDraft[] = [];
    for (const path of paths.values()) {
      const local = this.#local(path);
      const restorable = await Promise.all(local.typed().map(async record => isOurs(record, { tab: await tab(), timers })));
      if (restorable.length > 0 || local.copies().length > 0) found.push({ ...path, isInOtherTab: restorable.includes(false) });
    }
    return found;
  }

  /** For a form that can no longer be opened. The service's draft and copies stay. */
  discard(path: SessionPath): void {
    const local = this.#local(path);
    for (const { holder } of local.typed()) local.dropTyped(holder);
    for (const { id } of local.copies()) local.dropCopy(id);
  }

  #local(path: SessionPath): LocalText {
    return new LocalText(this.#options.store, `${this.#options.person} ${sessionUrl(path)}`);
  }
}
