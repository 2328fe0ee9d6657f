// The items to check. Only the daemon computes their digests, so they are read again after each correction.
import { useEffect, useMemo, useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import type { LiveForm } from '../../../components/answers/use-form';
import { withCopiesAsShown, type Resolution } from '../../../rules/resolution';
import { keyOf } from '../../../rules/tree';
import { TASK } from '../editor-claim';
import type { OpenedComparison } from '../open-comparison';
import type { Item } from './lines';

const valuesOf = ({ answers, withdrawn }: Resolution): string =>
  JSON.stringify([answers.map((answer) => [keyOf(answer), answer.value]), withdrawn?.map(keyOf) ?? []]);

type Read = { opened: OpenedComparison; values: string; items: Item[] };

/** `isCurrent`: the digests are those of the values on the page. They are not read while `waits`. */
export function useItems(opened: OpenedComparison, form: LiveForm, waits: boolean, reopen: () => Promise<void>) {
  const { api } = useProject();
  const { autosave, comparison, ids } = opened;
  const { answers, withdrawn } = autosave.resolution;
  const values = useMemo(
    () => (comparison.itemsToCheck ? valuesOf(withCopiesAsShown(autosave.resolution, form.tree)) : ''),
    [answers, withdrawn, opened],
  );
  const first = useMemo(
    (): Read => ({ opened, values: valuesOf(opened.stored), items: comparison.itemsToCheck ?? [] }),
    [opened],
  );
  const [later, setLater] = useState<Read>();
  const [error, setError] = useState<unknown>();
  const read = later?.opened === opened ? later : first;
  const isCurrent = !comparison.itemsToCheck || read.values === values;

  /** Rejects if the draft cannot be sent, or the comparison read. */
  async function refresh(): Promise<void> {
    const shown = withCopiesAsShown(autosave.resolution, form.tree);
    if (valuesOf(shown) !== valuesOf(autosave.resolution)) autosave.set(shown);
    await autosave.send();
    const sent = autosave.resolution;
    const { itemsToCheck, inputEtag, formVersion, draftEtag } = await api.get(TASK, ids);
    if (autosave.resolution !== sent) return refresh();
    const isSame = inputEtag === comparison.inputEtag && formVersion === comparison.formVersion;
    // Otherwise the digests would be of values that this page does not show.
    if (!itemsToCheck || !isSame || draftEtag !== autosave.task.bases.draftEtag) return reopen();
    setLater({ opened, values: valuesOf(sent), items: itemsToCheck });
  }

  function retry(): Promise<void> {
    setError(undefined);
    return refresh().catch(setError);
  }

  useEffect(() => void (isCurrent || waits || retry()), [values, waits, opened]);
  return { items: read.items, isCurrent, error: isCurrent ? undefined : error, retry };
}
