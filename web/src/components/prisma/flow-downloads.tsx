import { useProject } from '../../api/context';
import { Download } from '../../ui/controls';
import { figureFile, IMAGE_TYPES } from '../exports/figure-files';

/** `report` is a version's id. */
export function FlowDownloads({ query }: { query: { report?: string; asOf?: string } }) {
  const { api } = useProject();
  return (
    <div class="row">
      {IMAGE_TYPES.map((type) => (
        <Download
          name={`prisma.${type}`}
          load={async () => figureFile(await api.file('/prisma.svg', {}, { ...query, journal: true }), type)}
        >
          Download {type.toUpperCase()}
        </Download>
      ))}
      <Download name="prisma.svg" load={() => api.file('/prisma.svg', {}, query)}>
        Download SVG
      </Download>
      <Download name="prisma.csv" load={() => api.file('/prisma.csv', {}, query)}>
        Download CSV
      </Download>
    </div>
  );
}
