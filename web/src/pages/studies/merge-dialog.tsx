import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { PlotWarning } from '../../components/plots/plot-warning';
import { StudyFinder } from '../../components/study/study-finder';
import { Button } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { Comparison } from './comparison';

export function MergeDialog({ study, onClose }: { study: string; onClose: () => void }) {
  const { api } = useProject();
  const [other, setOther] = useState<string>();
  async function merge(duplicate: string, into: string) {
    await api.succeeded((await api.post('/studies/{study}/merge', { study: duplicate }, { into })).id);
    onClose();
  }
  return (
    <Dialog title="Merge with a duplicate" onClose={onClose}>
      {other ? (
        <Comparison a={study} b={other} />
      ) : (
        <StudyFinder>
          {({ id }) =>
            id === study ? <small>This study</small> : <Button onClick={() => setOther(id)}>Compare</Button>
          }
        </StudyFinder>
      )}
      {other &&
        [study, other].map((each) => (
          <PlotWarning key={each} of={{ study: each }}>
            If you merge {each === study ? 'A' : 'B'} into the other record, compare its answers again and check the
            plots.
          </PlotWarning>
        ))}
      <div class="row">
        {other && (
          <>
            <Button kind="primary" onClick={() => merge(other, study)}>
              Merge, keep A
            </Button>
            <Button onClick={() => merge(study, other)}>Merge, keep B</Button>
          </>
        )}
        <Button onClick={onClose}>Cancel</Button>
      </div>
    </Dialog>
  );
}
