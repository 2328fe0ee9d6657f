import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { AttachButton } from '../full-texts/attach-button';
import { useCanAttach } from '../full-texts/transfer';
import { useStudy } from '../study/study-link';
import { Button } from '../../ui/controls';

type Props = { study: string; reason: string; onAttached: (sha256: string) => unknown; onNotRetrieved?: () => void };

/** What a reviewer can do about a study without a readable report. */
export function NoFullText({ study, reason, onAttached, onNotRetrieved }: Props) {
  const { api } = useProject();
  const canAttach = useCanAttach();
  const { value } = useStudy(study);
  const isNotRetrieved = value?.retrieval === 'notRetrieved';
  const record = (status: Schemas['RetrievalStatus']) =>
    api.post('/studies/{study}/retrieval', { study }, { status, baseStatus: value?.retrieval });
  return (
    <div class="row no-full-text">
      <p class="muted">
        {isNotRetrieved ? 'The full text could not be retrieved, so this study needs no further work.' : reason}
      </p>
      {value && canAttach && (
        <div class="row tight">
          <AttachButton study={study} kind="report" onAttached={onAttached}>
            Attach a PDF
          </AttachButton>
          {isNotRetrieved ? (
            <Button onClick={() => record('sought')}>Keep looking for it</Button>
          ) : (
            <Button
              confirm="Record that the full text cannot be retrieved? The study leaves the review for every reviewer, and PRISMA counts it as not retrieved. Attaching a PDF brings it back."
              onClick={() => record('notRetrieved').then(onNotRetrieved)}
            >
              Cannot be retrieved
            </Button>
          )}
        </div>
      )}
    </div>
  );
}
