import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button, Choice, Download } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { selectionOf, type Filters } from '../../components/study/filters';

export function ExportDialog({ filters, onClose }: { filters: Filters; onClose: () => void }) {
  const { api } = useProject();
  const selection = selectionOf(filters);
  const [withSources, setWithSources] = useState(false);
  return (
    <Dialog title="Export this list" onClose={onClose}>
      <p>The file holds every matching study with the tags that you see, including your private ones.</p>
      <Choice checked={withSources} onChange={() => setWithSources(!withSources)}>
        Name the sources that found each study, in Excel and CSV
      </Choice>
      <div class="row">
        <Download
          name="study-list.xlsx"
          load={() => api.file('/exports/study-list.xlsx', {}, { ...selection, withSources })}
        >
          Excel
        </Download>
        <Download
          name="study-list.csv"
          load={() => api.file('/exports/study-list.csv', {}, { ...selection, bom: true, withSources })}
        >
          CSV
        </Download>
        <Download name="study-list.ris" load={() => api.file('/exports/study-list.ris', {}, selection)}>
          RIS
        </Download>
        <Button kind="quiet" onClick={onClose}>
          Close
        </Button>
      </div>
    </Dialog>
  );
}
