// A screening stage that offers second votes first.
import type { Caller } from './caller.js';
import { body, type Screening } from './screening.js';

/** The studies that Next offers a reviewer, at most `count`, in their order. She keeps no claim on them. */
export async function offeredTo(screening: Screening, reviewer: Caller, count: number): Promise<string[]> {
  const offered: string[] = [];
  while (offered.length < count) {
    const { study } = await screening.next(reviewer, { except: offered });
    if (!study) break;
    offered.push(study);
    await body(reviewer.post(`${screening.path}/studies/${study}/claim/leave`, {}));
  }
  return offered;
}

/** Also starts the stage's pool with a first Next, so that every later vote is indexed at once. It claims none of `except`. */
export async function offerSecondVotesFirst(
  screening: Screening,
  reviewer: Caller,
  except: string[] = [],
): Promise<void> {
  const { review, path } = screening;
  const { settingsVersion: baseVersion } = await body(review.admin.get(path));
  await body(review.admin.finish(`${path}/settings`, { body: { baseVersion, secondVotesFirst: true } }));
  const { study } = await screening.next(reviewer, { except });
  if (study) await body(reviewer.post(`${path}/studies/${study}/claim/leave`, {}));
}
