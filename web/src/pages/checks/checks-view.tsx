import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import type { Finding } from '../../rules/finding-kinds';
import { backlogHeadline, backlogOf, bySubject, isSecondLook, SECTIONS, sizeOfBacklog } from '../../rules/findings';
import { count } from '../../rules/format';
import { Button } from '../../ui/controls';
import { useQueryState } from '../../ui/location';
import { MoreMenu } from '../../ui/more-menu';
import { SubjectList } from './subject-list';

type Props = { findings: Finding[]; overview: Schemas['Overview']; onReload: () => Promise<unknown> };

export function ChecksView({ findings, overview, onReload }: Props) {
  const { link } = useProject();
  const [{ show }, setQuery] = useQueryState();
  const backlog = backlogOf(findings, overview);
  const problems = bySubject(backlog.problems);
  const showsWork = show === 'work';
  const work = backlog.ofWork.filter((finding) => showsWork || isSecondLook(finding));
  const dismissed = findings.filter(({ accepted }) => accepted);
  const taskCount = overview.todo.filter(({ kind }) => kind !== 'findings').length;
  return (
    <div class="checks">
      <div class="row">
        <div class="grow" role="status">
          <p class="headline">{backlogHeadline(sizeOfBacklog(backlog))}</p>
          {backlog.ofWork.length > 0 && (
            <p class="muted">
              Unfinished work is not counted here:{' '}
              <a href={link('overview')}>
                {taskCount > 0 ? count(taskCount, 'task is', 'tasks are') : 'it is'} on the Overview
              </a>
              .
            </p>
          )}
        </div>
        <MoreMenu of="the checks">
          <Button onClick={onReload}>Check again</Button>
          {!backlog.ofWork.every(isSecondLook) && (
            <Button onClick={() => setQuery({ show: showsWork ? '' : 'work' })}>
              {showsWork ? 'Hide the unfinished work' : 'List the unfinished work'}
            </Button>
          )}
        </MoreMenu>
      </div>
      {SECTIONS.map((name) => (
        <SubjectList
          key={name}
          title={name}
          subjects={problems.filter(({ section }) => section === name)}
          next={problems[0]?.findings[0]}
        />
      ))}
      <SubjectList title={showsWork ? 'Unfinished work' : 'To look at again'} subjects={bySubject(work)} />
      {dismissed.length > 0 && (
        <details>
          <summary>{dismissed.length.toLocaleString('en')} dismissed</summary>
          <SubjectList title="Dismissed" isTitleHidden subjects={bySubject(dismissed)} />
        </details>
      )}
    </div>
  );
}
