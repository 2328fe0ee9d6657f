import { useEffect, useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useGet, useRead } from '../../api/query';
import { citation } from '../../components/study/study';
import { numberedName } from '../../rules/analysis-number';
import { titleOf } from '../../rules/format';
import type { MenuEntry } from '../menu-model';
import { matching, namedFirst, OTHER_NAMES, studyNameOf, type Target } from './targets';

const PAUSE_MS = 150;
const MOST_OF_A_KIND = 8;
const MOST_SEARCHED = 100;

function useStudies(text: string) {
  const { api, link } = useProject();
  const [q, setQ] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setQ(text), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  const { value, error } = useRead(['jump to a study', q], async (signal) => {
    const name = studyNameOf(q);
    const read = (cursor?: string) => api.get('/search', {}, { q: name.words, cursor, limit: MOST_SEARCHED });
    let page = q ? await read() : undefined;
    while (page?.items.length === 0 && page.next && !signal.aborted) page = await read(page.next);
    const targets = namedFirst(page?.items ?? [], name)
      .slice(0, MOST_OF_A_KIND)
      .map((study): Target => ({
        href: link('studies', study.id),
        icon: 'studies',
        name: titleOf(study),
        detail: citation(study),
      }));
    return { q, targets };
  });
  // The studies of earlier words would be opened by a quick Enter.
  const isCurrent = value?.q === text;
  return { targets: isCurrent ? value.targets : [], isSearching: !isCurrent && !error, error };
}

/** The pages, then the analyses, then the studies. Without words, all pages. */
export function useTargets(entries: MenuEntry[], typed: string) {
  const { link, hasRole } = useProject();
  const text = typed.trim();
  const enabled = hasRole('admin', 'reconciler');
  const analyses = useGet('/analyses', {}, undefined, { enabled });
  const syntheses = useGet('/syntheses', {}, undefined, { enabled });
  const studies = useStudies(text);
  const pages = entries.flatMap(({ label, places }) =>
    places.map(({ name, path, icon }): Target => ({
      href: link(path),
      icon,
      name,
      detail: name === label ? '' : label,
      otherNames: OTHER_NAMES[path],
    })),
  );
  const results = [
    ...(analyses.value?.items ?? []).map((each) => [link('analyses', each.id), numberedName(each)] as const),
    ...(syntheses.value?.items ?? []).map(({ id, definition }) => [link('syntheses', id), definition.name] as const),
  ].flatMap(([href, name]): Target[] => (name ? [{ href, icon: 'results', name, detail: 'Analysis' }] : []));
  return {
    targets: text
      ? [...matching(pages, text), ...matching(results, text).slice(0, MOST_OF_A_KIND), ...studies.targets]
      : pages,
    isSearching: studies.isSearching,
    error: studies.error ?? analyses.error ?? syntheses.error,
  };
}
