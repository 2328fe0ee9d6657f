// Has the model read a run's unread studies, and stores the readings as they arrive.
import { problemOf, type ProjectApi } from '../../../api/project-api';
import type { Reading } from '../../../rules/model-reading';
import { askModel, type Asking } from './ask-model';

const AT_ONCE = 4;
const SENT_TOGETHER = 5;
const MOST_SENT = 50;

/** By run: the readings that the daemon does not have yet. They are sent first when the run continues. */
const unsent = new Map<string, Reading[]>();

/** Drops a reading that can no longer be stored, such as one that another tab has made too. */
async function store(api: ProjectApi, run: string, waiting: Reading[]): Promise<void> {
  while (waiting.length > 0) {
    const readings = waiting.slice(0, MOST_SENT);
    try {
      await api.post('/model-runs/{run}/readings', { run }, { readings });
      waiting.splice(0, readings.length);
    } catch (error) {
      const refused = problemOf(error, 'ValidationFailed')?.errors?.[0]?.pointer?.split('/')[2];
      if (refused === undefined) throw error;
      waiting.splice(Number(refused), 1);
    }
  }
}

type Reader = { api: ProjectApi; run: string; asking: Asking; most: number; onRead: () => void };

/** Reads up to `most` studies. Whatever ends it, what was read is stored first. */
export async function readRun({ api, run, asking, most, onRead }: Reader): Promise<void> {
  const waiting = unsent.get(run) ?? [];
  unsent.set(run, waiting);
  let storing = store(api, run, waiting);
  const flush = () => (storing = storing.catch(() => {}).then(() => store(api, run, waiting)));
  await storing;
  const errors: unknown[] = [];
  let cursor: string | undefined;
  do {
    const { items, next } = await api.get('/model-runs/{run}/questions', { run }, { cursor });
    const queue = items.slice(0, most);
    most -= queue.length;
    cursor = next ?? undefined;
    async function work() {
      while (queue.length > 0 && errors.length === 0) {
        const reading = await askModel(asking, queue.shift()!);
        waiting.push(reading);
        if (!reading.failure) onRead();
        if (waiting.length >= SENT_TOGETHER) await flush();
      }
    }
    await Promise.all(Array.from({ length: AT_ONCE }, () => work().catch((error: unknown) => errors.push(error))));
    await flush();
  } while (cursor && most > 0 && errors.length === 0 && !asking.signal.aborted);
  if (errors.length > 0 && !asking.signal.aborted) throw errors[0];
}
