// One study. The address names its tab, so links, Back and a reload keep it.
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { titleOf } from '../../rules/format';
import { Badge, Loaded, Note, Page } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { HistoryCard } from './history-card';
import { AnswersTab, FullTextTab, SummaryTab } from './study-tabs';

const TABS = [
  { name: '', label: 'Summary', Content: SummaryTab },
  { name: 'full-text', label: 'Full text', Content: FullTextTab },
  { name: 'answers', label: 'Answers', Content: AnswersTab },
  { name: 'history', label: 'History', Content: HistoryCard },
];

export function StudyPage({ study: id }: { study: string }) {
  const { stages, link } = useProject();
  const page = useGet('/studies/{study}', { study: id }, { details: true });
  const [{ tab }] = useQueryState();
  const tabs = TABS.filter(({ name }) => name !== 'answers' || stages.some(({ formId }) => formId));
  const current = tabs.find(({ name }) => name === tab) ?? tabs[0]!;
  const { removed, retracted, retraction, concern } = page.value ?? {};
  const lead = page.value && (
    <>
      <span dir="auto">{titleOf(page.value)}</span> {(retracted || retraction) && <Badge tone="bad">Retracted</Badge>}{' '}
      {concern && <Badge tone="warn">Expression of concern</Badge>}
    </>
  );
  return (
    <Page title="Study" lead={lead}>
      {removed && (
        <Note tone="warn">
          {removed.mergedInto ? (
            <a href={link('studies', removed.mergedInto)}>Merged into another study</a>
          ) : (
            `Removed: ${removed.reason}`
          )}
        </Note>
      )}
      <Loaded from={page}>
        {(study) => (
          <>
            <div class="tabs study-tabs" role="group" aria-label="Parts of the study">
              {tabs.map(({ name, label }) => (
                <a href={link('studies', id) + (name && `?tab=${name}`)} aria-current={name === current.name && 'page'}>
                  {label}
                </a>
              ))}
            </div>
            <current.Content study={study} />
          </>
        )}
      </Loaded>
    </Page>
  );
}
