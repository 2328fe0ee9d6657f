import { useProject } from '../../api/context';
import { SplitRecord } from '../../components/duplicates/split-record';
import { nameOf, useMembers } from '../../components/members/members';
import { count, dateTime } from '../../rules/format';
import { Card, ErrorNote, Loaded } from '../../ui/layout';
import { useRead } from '../../api/query';
import type { Study } from '../../components/study/filters';
import { newestFirst, readHistory } from './history';
import { readRecordChanges } from './record-changes';

export function HistoryCard({ study }: { study: Study }) {
  const project = useProject();
  const members = useMembers();
  const history = useRead(['study history', study.id, project.stages.map(({ id }) => id)], async () => ({
    entries: await readHistory(project, study),
    citations: await project.api.all('/studies/{study}/citations', { study: study.id }),
  }));
  // Read apart from the rest, because a long audit log takes a while the first time.
  const changes = useRead(['record changes', study.id, study.version], () => readRecordChanges(project.api, study.id), {
    enabled: project.hasRole('admin'),
    meta: { isSnapshot: true },
  });
  return (
    <Card title="History">
      <Loaded from={history}>
        {({ entries, citations }) => (
          <ul class="list">
            {newestFirst([...entries, ...(changes.value ?? [])]).map(
              ({ at, text, actor, note, otherStudy, changes: values }) => (
                <li>
                  <p>{otherStudy ? <a href={project.link('studies', otherStudy)}>{text}</a> : text}</p>
                  {note && <p class="muted lines">“{note}”</p>}
                  {values?.[0] && (
                    <details open={values.length <= 3}>
                      <summary>{count(values.length, 'change')}</summary>
                      <p class="muted lines">{values.join('\n')}</p>
                    </details>
                  )}
                  <small>
                    {[
                      actor === project.me ? 'You' : actor && members.length > 0 && nameOf(actor, members),
                      dateTime(at),
                    ]
                      .filter(Boolean)
                      .join(' · ')}
                  </small>
                </li>
              ),
            )}
            {[...citations].reverse().map((citation) => (
              <li key={citation.id}>
                {citation.result === 'added' ? 'Imported' : 'Found again'}
                {citation.source && ` from ${citation.source}`}
                <SplitRecord
                  first={citations.find(({ result }) => result === 'added') ?? citations[0]!}
                  matched={citation}
                />
              </li>
            ))}
          </ul>
        )}
      </Loaded>
      <ErrorNote error={changes.error} />
    </Card>
  );
}
