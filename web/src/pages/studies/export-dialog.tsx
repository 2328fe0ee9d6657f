import { useProject } from '../../api/context';
import { Button, Download } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { selectionOf, type Filters } from '../../components/study/filters';

export function ExportDialog({ filters, onClose }: { filters: Filters; onClose: () => void }) {
  const { api } = useProject();
  const selection = selectionOf(filters);
  return (
    <Dialog title="Export this list" onClose={onClose}>
      <p>
        The file holds every matching study with the tags that you see, including your private ones. Excel and CSV also
        name the sources that found each study.
      </p>
      <div class="row">
        <Download
          name="study-list.xlsx"
          load={() => api.file('/exports/study-list.xlsx', {}, { ...selection, withSources: true })}
        >
          Excel
        </Download>
        <Download
          name="study-list.csv"
          load={() => api.file('/exports/study-list.csv', {}, { ...selection, bom: true, withSources: true })}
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
