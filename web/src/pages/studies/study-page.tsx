// One study. The address names its tab, so links, Back and a reload keep it.
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { Discussion } from '../../components/discussion/discussion';
import { DiscussionButton } from '../../components/discussion/discussion-button';
import { furthestStage } from '../../components/study/status';
import { Loaded, Note, Page } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { HistoryCard } from './history-card';
import { StudyHead } from './study-head';
import { AnswersTab, SummaryTab } from './study-tabs';

/** The answers lie beside their paper, which leaves no room for the discussion. */
const TABS = [
  { name: '', label: 'Summary', Content: SummaryTab },
  { name: 'answers', label: 'Answers', Content: AnswersTab, isWide: true },
  { name: 'history', label: 'History', Content: HistoryCard },
];

export function StudyPage({ study: id }: { study: string }) {
  const { stages, link } = useProject();
  const page = useGet('/studies/{study}', { study: id }, { details: true });
  const [{ tab }] = useQueryState();
  const tabs = TABS.filter(({ name }) => name !== 'answers' || stages.some(({ formId }) => formId));
  const current = tabs.find(({ name }) => name === tab) ?? tabs[0]!;
  const study = page.value;
  if (!study)
    return (
      <Page title="Study">
        <Loaded from={page}>{() => null}</Loaded>
      </Page>
    );
  const { removed } = study;
  const discussion = { study: id, stage: removed ? undefined : (furthestStage(study, stages) ?? stages[0])?.id };
  return (
    <div class="dossier">
      <div class="stack">
        <StudyHead study={study} actions={current.isWide && <DiscussionButton {...discussion} />}>
          <div class="tabs" role="group" aria-label="Parts of the study">
            {tabs.map(({ name, label }) => (
              <a href={link('studies', id) + (name && `?tab=${name}`)} aria-current={name === current.name && 'page'}>
                {label}
              </a>
            ))}
          </div>
        </StudyHead>
        {removed && (
          <Note tone="warn">
            {removed.mergedInto ? (
              <a href={link('studies', removed.mergedInto)}>Merged into another study</a>
            ) : (
              `Removed: ${removed.reason}`
            )}
          </Note>
        )}
        <Loaded from={page}>{() => <current.Content study={study} />}</Loaded>
      </div>
      {!current.isWide && (
        <section class="thread" aria-label="Discussion">
          <h2>Discussion</h2>
          <Discussion {...discussion} />
        </section>
      )}
    </div>
  );
}
