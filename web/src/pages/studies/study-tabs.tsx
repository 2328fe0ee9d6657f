// The cards on each tab of a study's page.
import type { ComponentChildren } from 'preact';
import { useProject } from '../../api/context';
import { FilesCard } from '../../components/full-texts/files-card';
import { ReportsCard } from '../../components/prisma/reports-card';
import { RetrievalStatus } from '../../components/prisma/retrieval-status';
import type { Study } from '../../components/study/filters';
import { StudyText } from '../../components/study/study';
import { StudyTags } from '../../components/study/study-tags';
import { FullText } from '../../components/viewer/full-text';
import { useReadableFiles } from '../../components/viewer/use-readable-files';
import { Card, Loaded } from '../../ui/layout';
import { AnswersCard } from './answers-card';
import { ColleaguesWork } from './colleagues-work';
import { ManageCard } from './manage-card';
import { OwnAnswersCard } from './own-answers-card';
import { StageCard } from './stage-card';

type Props = { study: Study };

export function SummaryTab({ study }: Props) {
  const { stages, hasRole, archived } = useProject();
  const active = study.removed ? [] : stages;
  return (
    <div class="columns reading">
      <div class="stack">
        <StudyText study={study} />
        {active.map((stage) => !stage.formId && <ColleaguesWork key={stage.id} stage={stage} study={study} />)}
        {!study.removed && <ReportsCard study={study.id} />}
        {!archived && hasRole('admin') && <ManageCard study={study} />}
      </div>
      <div class="stack">
        {active.map((stage) => (
          <StageCard key={stage.id} stage={stage} study={study} linksToAnswers />
        ))}
        {!study.removed && (
          <Card title="Tags">
            <StudyTags study={study.id} />
          </Card>
        )}
      </div>
    </div>
  );
}

/** The files decide the layout, so it waits for them and does not jump under the pointer. */
function BesidePdf({ study, layout, children }: Props & { layout: string; children: ComponentChildren }) {
  const files = useReadableFiles(study.id, true);
  const hasPdf = files.value?.some(({ mediaType }) => mediaType === 'application/pdf');
  return (
    <Loaded from={{ ...files, value: files.value ?? (files.error ? [] : undefined) }}>
      {() => (
        <div class={hasPdf ? `columns beside-pdf ${layout}` : undefined}>
          {hasPdf && <FullText study={study.id} withLinked />}
          <div class="stack">{children}</div>
        </div>
      )}
    </Loaded>
  );
}

export function FullTextTab({ study }: Props) {
  const { hasRole, archived } = useProject();
  return (
    <BesidePdf study={study} layout="study-files">
      <FilesCard study={study.id} />
      {!study.removed && !archived && hasRole('admin', 'reviewer') && (
        <Card title="Retrieval">
          <RetrievalStatus study={study.id} />
        </Card>
      )}
    </BesidePdf>
  );
}

/** Beside the paper, in which the quotes show their passages. */
export function AnswersTab({ study }: Props) {
  const stages = useProject().stages.filter(({ formId }) => formId);
  const forms = stages.filter(({ formId }, at) => stages.findIndex((other) => other.formId === formId) === at);
  return (
    <BesidePdf study={study} layout="study-answers">
      {stages.map((stage) => (
        <StageCard key={stage.id} stage={stage} study={study} />
      ))}
      {forms.map((stage) => (
        <>
          <AnswersCard stage={stage} study={study} />
          <OwnAnswersCard stage={stage} study={study} />
        </>
      ))}
      {!study.removed && stages.map((stage) => <ColleaguesWork key={stage.id} stage={stage} study={study} />)}
    </BesidePdf>
  );
}
