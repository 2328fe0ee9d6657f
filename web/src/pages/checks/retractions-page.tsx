import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { StudyLink } from '../../components/study/study-link';
import { count, dateTime } from '../../rules/format';
import { Card, Empty, Loaded, Note, Page } from '../../ui/layout';
import { ImpactTable } from './impact-table';
import { MatchCard } from './match-card';

function markName({ retracted, replaced }: Schemas['RetractedStudy']): string {
  if (!retracted) return 'expression of concern';
  return replaced ? 'retracted and replaced' : 'retracted';
}

export function RetractionsPage() {
  const { api, link } = useProject();
  // As a download, which has no time limit: it reads the whole project and its versions.
  const retractions = useRead(['retractions'], async (): Promise<Schemas['ProjectRetractions']> =>
    JSON.parse(await (await api.file('/retractions', {})).text()),
  );
  return (
    <Page title="Retractions" lead="Retracted studies that this review holds or held. Nothing is excluded for you.">
      <Loaded from={retractions}>
        {({ list, studies, together = [], matches = [] }) => (
          <>
            {list ? (
              <Note>
                Studies are compared with the Retraction Watch database: {count(list.notices, 'notice')}, loaded on{' '}
                {dateTime(list.loadedAt!)}.{list.newestNotice && ` The newest is dated ${list.newestNotice}.`}
                {list.warning && ` ${list.warning}`}
              </Note>
            ) : (
              <Note tone="warn">
                This server has no list of retractions, so only your own search files can mark a study. Ask its operator
                to load the Retraction Watch database.
              </Note>
            )}
            {matches.map((matched) => (
              <MatchCard key={matched.studyId} matched={matched} />
            ))}
            {studies.length === 0 && <Empty>No study of this review is marked as retracted.</Empty>}
            {studies.some(({ retracted }) => retracted) && (
              <p>
                To exclude a study, change its full-text decision on its page. If none of your reasons is true of it,
                first add “Retracted” to the reasons for exclusion, under <a href={link('protocol')}>Protocol</a>.
              </p>
            )}
            {together.length > 0 && (
              <Card title="Without all retracted studies">
                {together.map((impact) => (
                  <div key={impact.version?.id ?? 'now'}>
                    <ImpactTable impact={impact} of="them" />
                    <p class="muted">Left out: {impact.labels.join(', ')}.</p>
                  </div>
                ))}
              </Card>
            )}
            {studies.map((study) => (
              <Card key={study.studyId} title={`${study.impacts[0]!.label}: ${markName(study)}`}>
                <p>
                  <StudyLink study={study.studyId} />
                </p>
                {study.mark && <p class="muted">{study.mark}</p>}
                {study.impacts.map((impact) => (
                  <ImpactTable key={impact.version?.id ?? 'now'} impact={impact} of="it" />
                ))}
              </Card>
            ))}
          </>
        )}
      </Loaded>
    </Page>
  );
}
