import type { Schemas } from '@evidenced/client';
import { authorYear, titleOf } from '../../rules/format';
import { Icon } from '../../ui/icon';
import { Badge } from '../../ui/layout';
import type { Panes } from './use-panes';

/** Names the study in a workspace's bar, and opens its record. */
export function StudySubject({ study, panes }: { study: Schemas['StudyView']; panes: Panes }) {
  const title = titleOf({ title: study.title });
  const name = study.authors && authorYear(study);
  return (
    <>
      <div class="study-subject">
        {name && <b dir="auto">{name}</b>}
        <h2 dir="auto" title={title} aria-live="polite" aria-atomic>
          {title}
        </h2>
        {(study.retracted || study.retraction) && <Badge tone="bad">Retracted</Badge>}
        {study.concern && <Badge tone="warn">Expression of concern</Badge>}
      </div>
      <button type="button" class="record-toggle" aria-expanded={panes.isRecordOpen} onClick={panes.toggleRecord}>
        Record <Icon name={panes.isRecordOpen ? 'up' : 'down'} />
      </button>
    </>
  );
}
