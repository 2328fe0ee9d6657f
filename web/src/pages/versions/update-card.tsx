import { useEffect, useRef } from 'preact/hooks';
import { useProject } from '../../api/context';
import type { Update } from '../../components/versions/use-update';
import { dateTime } from '../../rules/format';
import { Button } from '../../ui/controls';
import { Card, Note } from '../../ui/layout';
import { reopenedText } from './wording';

/** `reopened` has the ids of stages, if the update was started on this page. */
type Props = { update: Update; reopened?: string[]; mayEdit: boolean };

export function UpdateCard({ update: { version, startedAt, savedAs }, reopened, mayEdit }: Props) {
  const { api, link, stages } = useProject();
  const next = useRef<HTMLAnchorElement>(null);
  // The button that started the update is gone.
  useEffect(() => reopened && next.current?.focus(), [reopened]);
  return (
    <Card title={`Update of “${version.name}”`}>
      {reopened && (
        <Note tone="good">
          The update has started.{' '}
          {reopenedText(stages.filter(({ id }) => reopened.includes(id)).map(({ name }) => name))}
        </Note>
      )}
      <p>
        Started on {dateTime(startedAt)}.{' '}
        {savedAs
          ? `It was saved as “${savedAs.name}”. To search again, start an update of that version.`
          : 'Import the new searches, and review the new studies as before. When you finish, save a version.'}
      </p>
      <div class="row">
        {mayEdit && !savedAs && (
          <a ref={next} class="button" href={link('import')}>
            Import the new searches
          </a>
        )}
        <a class="button" href={link('versions', version.id, 'changes')}>
          See the changes
        </a>
        {mayEdit && (
          <Button
            kind="quiet"
            confirm={`Stop the update of “${version.name}”?`}
            consequences={[
              'The PRISMA diagram counts all searches together again, and no study is marked as new. Your work is kept, and reopened stages stay open.',
              'A finished update needs no stop: save it as a version.',
            ]}
            onClick={() => api.post('/update/stop', {})}
          >
            Stop the update
          </Button>
        )}
      </div>
    </Card>
  );
}
