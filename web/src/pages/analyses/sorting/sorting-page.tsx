import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { useGet } from '../../../api/query';
import { Loaded, Page } from '../../../ui/layout';
import { useQueryState } from '../../../ui/location';
import { NoData } from '../proposals/no-data';
import { suggestedSorting } from './late-arms';
import { applyTabSteps, asGroups, sortable, withNameIds } from './names';
import { Sorter } from './sorter';
import { applySteps } from './sorting';
import { ARMS, OUTCOMES, TIMES, type Subject } from './subjects';

function SortingPage({ subject }: { subject: Subject }) {
  const { api, link } = useProject();
  const [{ analysis }] = useQueryState();
  const survey = useGet('/analysis-proposals', {}, { withProtocol: false });
  const list = useGet('/analyses', {});

  function sorterOf(found: Schemas['AnalysisProposals'], plan: Schemas['AnalysisList']) {
    const analyses = plan.items;
    const { path } = subject;
    const names = path === 'arms' ? found.arms : sortable(found[path]);
    if (names.length === 0) return <NoData forms={found.forms} />;
    if (path === 'arms')
      return (
        <Sorter
          subject={subject}
          current={suggestedSorting(found, plan)}
          names={names}
          analyses={analyses}
          apply={(base, steps) => applySteps(base, steps, analyses)}
          show={(sorting) => sorting}
          save={(sorting) => api.post('/interventions', {}, { sorting }, { refresh: false })}
        />
      );
    return (
      <Sorter
        key={path}
        subject={subject}
        current={found.outcomeSorting}
        names={names}
        analyses={[]}
        apply={(base, steps) => applyTabSteps(base, steps, path, found)}
        show={(sorting) => asGroups(sorting[path], names)}
        save={(outcomeSorting) =>
          api.post(
            '/outcome-sorting',
            {},
            { outcomeSorting: withNameIds(outcomeSorting, found.forms) },
            { refresh: false },
          )
        }
      />
    );
  }

  return (
    <Page title={subject.title} lead={subject.lead}>
      <div class="tabs" role="group" aria-label="What to group">
        {[ARMS, OUTCOMES, TIMES].map(({ path, tab }) => (
          <a
            href={link(analysis ? `${path}?analysis=${analysis}` : path)}
            aria-current={path === subject.path && 'page'}
          >
            {tab}
          </a>
        ))}
      </div>
      <Loaded from={list}>{(plan) => <Loaded from={survey}>{(found) => sorterOf(found, plan)}</Loaded>}</Loaded>
    </Page>
  );
}

export const ArmSortingPage = () => <SortingPage subject={ARMS} />;
export const OutcomeSortingPage = () => <SortingPage subject={OUTCOMES} />;
export const TimeSortingPage = () => <SortingPage subject={TIMES} />;
