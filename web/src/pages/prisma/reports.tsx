// The PRISMA diagram.
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { ChecksNote } from '../../components/checks/checks-note';
import { FlowDiagram } from '../../components/prisma/flow-diagram';
import { FlowDownloads } from '../../components/prisma/flow-downloads';
import { EarlierDay } from '../../components/prisma/earlier-day';
import { useAsOf } from '../../components/prisma/flow-scope';
import { ChainRepair } from '../../components/stages/chain-repair';
import { UpdateNote } from '../../components/versions/update-note';
import { Card, Loaded, Page } from '../../ui/layout';
import { DroppedStudies } from './dropped-studies';

export function PrismaPage() {
  const { link } = useProject();
  const asOf = useAsOf();
  const page = useGet('/prisma', {}, { asOf, diagram: true });
  return (
    <Page
      title="PRISMA"
      lead="The flow of records through the review, counted from your imports and decisions."
      actions={<FlowDownloads query={{ asOf }} />}
    >
      {!asOf && <ChecksNote />}
      {!asOf && <UpdateNote />}
      <EarlierDay />
      <Loaded from={page}>
        {({ flow, diagram = '' }) => (
          <>
            <Card>
              <FlowDiagram flow={flow} svg={diagram}>
                <ChainRepair />
              </FlowDiagram>
            </Card>
            {flow.counts.some(({ key, n }) => key === 'dropped_studies' && n > 0) && (
              <DroppedStudies key={asOf} asOf={asOf} />
            )}
          </>
        )}
      </Loaded>
      <p class="muted">
        A <a href={link('versions')}>saved version</a> keeps the numbers that you submit.
      </p>
    </Page>
  );
}
