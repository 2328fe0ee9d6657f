// The forms and comparisons with input that the server does not have.
import { useEffect, useState } from 'preact/hooks';
import type { ProjectApi } from '../api/project-api';
import { discardUnsentResolution, unsentResolutions } from '../pages/conflicts/resolution-draft';
import { draftsClosed } from '../components/answers/hold-draft';

export type Unsent = {
  page: 'extract' | 'reconcile';
  study: string;
  form: string;
  isInOtherTab?: boolean;
  editedAt?: number;
};

/** Longer than a working autosave takes, so that ordinary typing raises no warning. */
const GRACE_MS = 2000;

const mayBeSaving = ({ isInOtherTab, editedAt = 0 }: Unsent): boolean =>
  isInOtherTab || Date.now() - editedAt < GRACE_MS;

const includes = (all: Unsent[], { page, study, form }: Unsent): boolean =>
  all.some((other) => other.page === page && other.study === study && other.form === form);

async function list({ client, project }: ProjectApi): Promise<Unsent[]> {
  return [
    ...(await client.unsentDrafts.list(project)).map((ids): Unsent => ({ ...ids, page: 'extract' })),
    ...unsentResolutions(client.personalStore).map((ids): Unsent => ({ ...ids, page: 'reconcile' })),
  ];
}

/** Input that another tab may be saving is listed only once that tab has left the storage alone for a while. */
export function useUnsentDrafts(api: ProjectApi) {
  const [unsent, setUnsent] = useState<Unsent[]>([]);
  async function refresh() {
    const found = await list(api);
    setUnsent((shown) => found.filter((input) => includes(shown, input) || !mayBeSaving(input)));
  }
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    function refreshLater() {
      clearTimeout(timer);
      timer = setTimeout(() => void list(api).then(setUnsent), GRACE_MS);
    }
    function onStorage({ newValue }: StorageEvent) {
      if (newValue === null) void refresh();
      refreshLater();
    }
    void draftsClosed().then(refresh);
    // The last write of the page that was left may hang.
    refreshLater();
    addEventListener('storage', onStorage);
    return () => {
      clearTimeout(timer);
      removeEventListener('storage', onStorage);
    };
  }, [api]);

  async function discard(input: Unsent) {
    const { page, study, form } = input;
    // A write that is still under way would store the input again.
    await draftsClosed();
    const wasSent = !includes(await list(api), input);
    if (page === 'extract') api.client.unsentDrafts.discard({ project: api.project, study, form });
    else discardUnsentResolution(api.client.personalStore, { study, form });
    await refresh();
    if (wasSent) throw new Error('These changes have been sent meanwhile. Open the draft again to discard it.');
  }
  return { unsent, discard };
}
