import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { explainStale } from '../../api/failure';
import { doiUrl } from '../../components/manuscript/model';
import { Button } from '../../ui/controls';
import { Card } from '../../ui/layout';

/** A study that has the title of a retracted paper. Only a person can tell whether they are the same. */
export function MatchCard({ matched }: { matched: Schemas['MatchedStudy'] }) {
  const { api, link, hasRole, archived } = useProject();
  const { studyId, metadataVersion, reference, match } = matched;
  const confirm = () =>
    api
      .post('/studies/{study}/correction', { study: studyId }, { metadataVersion, set: { retraction: match.mark } })
      .catch(explainStale);
  return (
    <Card title="Is this study the retracted paper?">
      <p>
        Your study: <a href={link('studies', studyId)}>{reference}</a>
      </p>
      <p>
        The retracted paper with this title: {[match.firstAuthor, match.journal, match.year].filter(Boolean).join(', ')}{' '}
        {match.doi && (
          <a href={doiUrl(match.doi)} target="_blank" rel="noreferrer">
            doi:{match.doi}
          </a>
        )}
      </p>
      <p class="muted">{match.mark}</p>
      {hasRole('admin') && !archived && (
        <div class="row">
          <Button onClick={confirm}>Yes, mark it as retracted</Button>
        </div>
      )}
      <p>
        If it is another paper, enter the study’s own DOI, or dismiss the problem under{' '}
        <a href={link('checks')}>Checks</a>.
      </p>
    </Card>
  );
}
