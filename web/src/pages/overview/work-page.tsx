// The menu's Screening and Extraction. They open the next piece of work, or else say why none waits.
import type { Schemas } from '@evidenced/client';
import { useRef } from 'preact/hooks';
import { Redirect } from 'wouter-preact';
import { useProject } from '../../api/context';
import { useOverview } from '../../components/overview/use-overview';
import { funnelOf } from '../../rules/funnel';
import { isCounted } from '../../rules/overview';
import { nextWorkPath } from '../../rules/todo';
import { Empty, Loaded, Note, Page } from '../../ui/layout';
import { StuckWork } from './stuck-work';
import { TodoList } from './todo-list';
import { WhoWaits } from './who-waits';

type Props = { kind: 'screening' | 'extraction'; overview: Schemas['Overview'] };

function Stages({ kind, overview }: Props) {
  const { link, hasRole, archived } = useProject();
  const isAdmin = hasRole('admin') && !archived;
  const stages = funnelOf(overview, hasRole('reviewer')).filter(({ steps }) =>
    steps.some((step) => step.kind === kind),
  );
  const steps = stages.flatMap((stage) => stage.steps);
  const todo = overview.todo.filter(
    (item) => item.kind === 'firstImport' || steps.some((step) => step.kind === item.step),
  );
  const complete = kind === 'screening' ? isCounted(overview, kind) : overview.complete;
  if (stages.length === 0)
    return (
      <Empty>
        This project has no {kind} stage. {isAdmin && <a href={link('new-stage')}>Add one</a>}
      </Empty>
    );
  return (
    <>
      {!hasRole('reviewer') && !archived && (
        <Note>
          <span class="grow">
            You need the Reviewer role to {kind === 'screening' ? 'vote' : 'fill in forms'}.{' '}
            {!isAdmin && 'An administrator can give it to you.'}
          </span>
          {isAdmin && <a href={link('team')}>Change your roles</a>}
        </Note>
      )}
      {todo.length > 0 && <TodoList overview={{ ...overview, todo, complete }} />}
      {isAdmin && <StuckWork steps={steps} todo={todo} />}
      {stages.map((stage) => {
        const id = stage.steps[0]!.stageId!;
        return (
          <section key={id} class="card stack tight">
            <h2>{stage.title}</h2>
            <p class="muted">
              {[stage.total ? `${stage.done!.toLocaleString('en')} ${stage.unit}` : [], stage.captions]
                .flat()
                .join(' · ')}
            </p>
            <WhoWaits step={stage} overview={overview} />
            <p class="row">
              <a href={link(stage.path)}>All studies of this stage</a>
              {kind === 'screening' && hasRole('reviewer') && !stage.steps.at(-1)!.asImported && (
                <a href={link('votes', id)}>My votes</a>
              )}
              {hasRole('admin') && <a href={link('stages', id)}>Rules and progress</a>}
            </p>
          </section>
        );
      })}
    </>
  );
}

function Work({ kind }: Pick<Props, 'kind'>) {
  const { link } = useProject();
  // Decided once, when all stages are counted, so that a refresh does not take the page away from its reader.
  const decision = useRef<{ path: string | undefined } | undefined>(undefined);
  const decide = ({ todo }: Props['overview']) => decision.current ?? { path: nextWorkPath(todo, kind) };
  // Only the checks find corrections, and only the list of extraction's stages shows them.
  const overview = useOverview((quick) => !isCounted(quick, kind) || (kind === 'extraction' && !decide(quick).path));
  if (overview.value && isCounted(overview.value, kind)) decision.current = decide(overview.value);
  const path = decision.current?.path;
  if (path) return <Redirect to={link(path).slice(1)} replace />;
  return <Loaded from={overview}>{(value) => <Stages kind={kind} overview={value} />}</Loaded>;
}

export const ScreeningPage = () => (
  <Page title="Screening">
    <Work kind="screening" />
  </Page>
);

export const ExtractionPage = () => (
  <Page title="Extraction">
    <Work kind="extraction" />
  </Page>
);
