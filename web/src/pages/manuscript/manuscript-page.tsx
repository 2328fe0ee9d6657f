import { useProject } from '../../api/context';
import { fileCaveats } from '../../api/project-api';
import { useRead } from '../../api/query';
import { ManuscriptDocument } from '../../components/manuscript/document';
import type { Manuscript } from '../../components/manuscript/model';
import { Outline } from '../../components/manuscript/outline';
import { FlowScope, useAsOf } from '../../components/prisma/flow-scope';
import { withheldText } from '../../rules/blinding';
import { Loaded, Note, Page } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { gapLink } from './gap-links';
import { GapNote } from './gap-note';
import { ManuscriptDownloads, type Scope } from './manuscript-downloads';

function Draft({ scope }: { scope: Scope }) {
  const project = useProject();
  // As a download, which has no time limit: the manuscript reads the whole project.
  const draft = useRead(['manuscript', scope], async () => {
    const source = await project.api.file('/exports/manuscript.json', {}, scope);
    const manuscript: Manuscript = JSON.parse(await source.text());
    return { source, manuscript, withheld: fileCaveats.get(source)?.withheld };
  });
  return (
    <Loaded from={draft}>
      {({ source, manuscript, withheld }) => (
        <>
          <ManuscriptDownloads manuscript={manuscript} source={source} scope={scope} />
          {withheld && <Note tone="warn">{withheldText(withheld)}</Note>}
          <GapNote manuscript={manuscript} />
          <div class="manuscript-columns">
            <Outline document={manuscript} />
            <div class="card">
              <ManuscriptDocument document={manuscript} gapLink={(gap, section) => gapLink(project, gap, section)} />
            </div>
          </div>
        </>
      )}
    </Loaded>
  );
}

export function ManuscriptPage() {
  const scope = { previous: useQueryState()[0].previous || undefined, asOf: useAsOf() };
  return (
    <Page title="Manuscript" lead="The methods, results, tables and figures, written from the review’s records.">
      <details open={!!(scope.previous ?? scope.asOf) || undefined}>
        <summary>An update, or an earlier day</summary>
        <FlowScope />
      </details>
      <Draft key={JSON.stringify(scope)} scope={scope} />
    </Page>
  );
}
