import { StudyFinder } from '../study/study-finder';
import { Button } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';

type Props = { linked: string[]; onLink: (report: string) => Promise<void>; onClose: () => void };

export function LinkDialog({ linked, onLink, onClose }: Props) {
  return (
    <Dialog title="Link another report of this study" onClose={onClose}>
      <p>It is still screened, but not extracted on its own. Its answers are kept, and count again if you unlink it.</p>
      <StudyFinder>
        {({ id }) =>
          linked.includes(id) ? <small>This study</small> : <Button onClick={() => onLink(id)}>Link</Button>
        }
      </StudyFinder>
      <div class="row">
        <Button onClick={onClose}>Cancel</Button>
      </div>
    </Dialog>
  );
}
