// The cards on each tab of a study's page.
import type { ComponentChildren } from 'preact';
import { useProject } from '../../api/context';
import type { Study } from '../../components/study/filters';
import { FullText } from '../../components/viewer/full-text';
import { useReadableFiles } from '../../components/viewer/use-readable-files';
import { Loaded } from '../../ui/layout';
import { AnswersCard } from './answers-card';
import { ColleaguesWork } from './colleagues-work';
import { OwnAnswersCard } from './own-answers-card';
import { Reports } from './reports';
import { StageSteps } from './stage-steps';

type Props = { study: Study };

export function SummaryTab({ study }: Props) {
  const { stages } = useProject();
  const active = study.removed ? [] : stages;
  return (
    <>
      <StageSteps stages={active} study={study} />
      <Reports study={study} />
      {active.map((stage) => !stage.formId && <ColleaguesWork key={stage.id} stage={stage} study={study} />)}
    </>
  );
}

/** The files decide the layout, so it waits for them and does not jump under the pointer. */
function BesidePdf({ study, children }: Props & { children: ComponentChildren }) {
  const files = useReadableFiles(study.id, true);
  const hasPdf = files.value?.some(({ mediaType }) => mediaType === 'application/pdf');
  return (
    <Loaded from={{ ...files, value: files.value ?? (files.error ? [] : undefined) }}>
      {() => (
        <div class={hasPdf ? 'columns beside-pdf study-answers' : undefined}>
          {hasPdf && <FullText study={study.id} withLinked />}
          <div class="stack">{children}</div>
        </div>
      )}
    </Loaded>
  );
}

/** Beside the paper, in which the quotes show their passages. */
export function AnswersTab({ study }: Props) {
  const stages = useProject().stages.filter(({ formId }) => formId);
  const forms = stages.filter(({ formId }, at) => stages.findIndex((other) => other.formId === formId) === at);
  return (
    <BesidePdf study={study}>
      <StageSteps stages={stages} study={study} />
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
