// The project's highlighted terms, and whether this browser shows them.
import type { Schemas } from '@evidenced/client';
import { useMemo, useState } from 'preact/hooks';
import { preferenceStore } from '../../api/storage';
import { useGet } from '../../api/query';
import type { Matcher } from '../../ui/highlighted';
import { termMatcher } from '../../rules/terms';

export type Highlights = {
  terms?: Schemas['HighlightsView'];
  /** Missing while the terms load, and when highlighting is off. */
  matcher?: Matcher;
  shown: boolean;
  toggle: () => void;
};

/** How soon an open page follows a change of the terms or the criteria. */
export const REFRESH_MS = 30_000;
const HIDDEN = 'highlightsHidden';

export function useHighlights(): Highlights {
  const [shown, setShown] = useState(() => preferenceStore.get(HIDDEN) === null);
  const { value: terms } = useGet('/highlights', {}, undefined, { refetchInterval: REFRESH_MS });
  const matcher = useMemo(() => (terms && shown ? termMatcher(terms) : undefined), [terms, shown]);
  function toggle() {
    setShown(!shown);
    if (shown) preferenceStore.set(HIDDEN, 'true');
    else preferenceStore.remove(HIDDEN);
  }
  return { terms, matcher, shown, toggle };
}
