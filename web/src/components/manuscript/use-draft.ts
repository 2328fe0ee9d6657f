import { useRef, useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { fileCaveats, type ProjectApi } from '../../api/project-api';
import { queryClient, useRead } from '../../api/query';
import type { Parts } from './model';

type Request = { asOf?: string; withFigures: boolean };

export const draftKey = (request: Request) => ['manuscript', request];

/** As a download, which has no time limit: the manuscript reads the whole project. */
export async function readDraft(api: ProjectApi, { asOf, withFigures }: Request) {
  const source = await api.file('/exports/manuscript-parts.json', {}, withFigures ? { asOf } : { asOf, withFigures });
  const parts: Parts = JSON.parse(await source.text());
  return { asOf, source, parts, withheld: fileCaveats.get(source)?.withheld };
}

/**
 * The paper and its supplement as they would be written now, or at the end of a day. The figures are most of its size,
 * so it lacks their drawings until `wantFigures` or `readWhole` is called. The whole draft then replaces the text too,
 * so that the page and its downloads are of one cut.
 */
export function useDraft(asOf?: string, startsWhole = false) {
  const { api } = useProject();
  const [withFigures, setWithFigures] = useState(startsWhole);
  const draft = useRead(draftKey({ asOf, withFigures }), () => readDraft(api, { asOf, withFigures }));
  // The text stays if the figures cannot be read.
  const shown = useRef(draft.value);
  shown.current = draft.value ?? shown.current;
  const wantFigures = () => setWithFigures(true);
  function readWhole() {
    const request = { asOf, withFigures: true };
    wantFigures();
    return queryClient.fetchQuery({
      queryKey: [api.project, ...draftKey(request)],
      queryFn: () => readDraft(api, request),
      staleTime: Infinity,
    });
  }
  return { ...draft, value: shown.current, wantFigures, readWhole };
}
