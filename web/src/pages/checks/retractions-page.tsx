import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { StudyLink } from '../../components/study/study-link';
import { count, dateTime } from '../../rules/format';
import { Card, Empty, Loaded, Note, Page, Table } from '../../ui/layout';

function Impact({ impact: { version, analyses } }: { impact: Schemas['StudyImpact'] }) {
  const { link } = useProject();
  return (
    <>
      <h3>{version ? `In “${version.name}”, saved on ${dateTime(version.savedAt)}` : 'In the review as it is now'}</h3>
      {analyses.length === 0 ? (
        <p>No analysis has its results.</p>
      ) : (
        <Table
          columns={['Analysis', 'With it', 'Without it']}
          rows={analyses.map((each) => [
            version ? each.name : <a href={link(`analyses/${each.analysisId}`)}>{each.name}</a>,
            each.with.text,
            <>
              {each.without.text}
              {each.warning && <Note tone="warn">{each.warning}</Note>}
            </>,
          ])}
        />
      )}
    </>
  );
}

export function RetractionsPage() {
  const { api, link } = useProject();
  // As a download, which has no time limit: it reads the whole project and its versions.
  const retractions = useRead(
    ['retractions'],
    async (): Promise<Schemas['ProjectRetractions']> => JSON.parse(await (await api.file('/retractions', {})).text()),
  );
  return (
    <Page title="Retractions" lead="Retracted studies that this review holds or held. Nothing is excluded for you.">
      <Loaded from={retractions}>
        {({ list, studies }) => (
          <>
            {list ? (
              <Note>
                Studies with a DOI or PMID are compared with the Retraction Watch database:{' '}
                {count(list.notices, 'notice')}, loaded on {dateTime(list.loadedAt!)}.
                {list.newestNotice && ` The newest is dated ${list.newestNotice}.`}
                {list.warning && ` ${list.warning}`}
              </Note>
            ) : (
              <Note tone="warn">
                This server has no list of retractions, so only your own search files can mark a study. Ask its operator
                to load the Retraction Watch database.
              </Note>
            )}
            {studies.length === 0 && <Empty>No study of this review is marked as retracted.</Empty>}
            {studies.some(({ retracted }) => retracted) && (
              <p>
                To exclude a study, change its full-text decision on its page. If none of your reasons is true of it,
                first add “Retracted” to the reasons for exclusion, under <a href={link('protocol')}>Protocol</a>.
              </p>
            )}
            {studies.map(({ studyId, retracted, mark, impacts }) => (
              <Card key={studyId} title={`${impacts[0]!.label}: ${retracted ? 'retracted' : 'expression of concern'}`}>
                <p>
                  <StudyLink study={studyId} />
                </p>
                {mark && <p class="muted">{mark}</p>}
                {impacts.map((impact) => (
                  <Impact key={impact.version?.id ?? 'now'} impact={impact} />
                ))}
              </Card>
            ))}
          </>
        )}
      </Loaded>
    </Page>
  );
}
