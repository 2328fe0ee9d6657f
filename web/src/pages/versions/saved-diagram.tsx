import { useGet } from '../../api/query';
import { FlowDiagram } from '../../components/prisma/flow-diagram';
import { FlowDownloads } from '../../components/prisma/flow-downloads';
import { Loaded } from '../../ui/layout';

export function SavedDiagram({ version, isOfEarlierRelease }: { version: string; isOfEarlierRelease: boolean }) {
  const report = useGet('/prisma', {}, { report: version, diagram: true });
  return (
    <div class="stack">
      <FlowDownloads query={{ report: version }} />
      <Loaded from={report}>
        {({ flow, diagram = '' }) => <FlowDiagram flow={flow} svg={diagram} isOfEarlierRelease={isOfEarlierRelease} />}
      </Loaded>
    </div>
  );
}
