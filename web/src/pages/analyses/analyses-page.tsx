import { useEffect } from 'preact/hooks';
import { useGet } from '../../api/query';
import { useChecks } from '../../components/checks/use-checks';
import { useGradeSummary } from '../../components/grade/use-summary';
import { useLatestOverview } from '../../components/overview/use-overview';
import { conclusionsOf } from '../../rules/conclusions';
import { Loaded, Note, PageTitle } from '../../ui/layout';
import { Into, SideLoading } from '../../ui/slot';
import { AnalysisList } from './analysis-list';
import { NewAnalysis } from './proposals/new-analysis';
import { NotPooled } from './result/not-pooled';
import { ResultView } from './result/result-view';
import { SynthesisView } from './syntheses/synthesis-view';

/** `id` is an analysis or a synthesis. Without it, the first of them, or the proposals until there is one. */
export function AnalysesPage({ id }: { id?: string }) {
  const list = useGet('/analyses', {});
  const others = useGet('/syntheses', {});
  const tables = useGet('/grade-tables', {});
  const hasRatings = tables.value?.items.length;
  const shown = list.value?.items.find((each) => !id || each.id === id);
  const summary = useGradeSummary(Boolean(hasRatings));
  // The server makes one report at a time. The checks come last, and run while the plot is drawn.
  const checks = useChecks(Boolean(shown && (tables.value ?? tables.error)));
  // The page stays mounted from one analysis to the next.
  useEffect(
    () =>
      void (
        list.value &&
        Promise.all([list.reload(), others.reload(), hasRatings && summary.reload(), shown && checks.reload()])
      ),
    [id],
  );
  const conclusions = conclusionsOf(hasRatings ? summary.value : undefined);
  const syntheses = others.value?.items ?? [];
  const isScoping = useLatestOverview().value?.review?.kind === 'scoping';
  const synthesis = shown ? undefined : syntheses.find((each) => !id || each.id === id);
  const pools = Boolean(list.value?.items[0]);
  return (
    <>
      <PageTitle key={id} title="Analyses" isHidden={!list.value || Boolean(shown ?? synthesis)} />
      {!list.value && <SideLoading />}
      <Loaded from={list}>
        {(value) => (
          <>
            {(pools || syntheses.length > 0) && (
              <Into slot="side">
                <AnalysisList
                  list={value}
                  syntheses={syntheses}
                  conclusions={conclusions}
                  shown={(shown ?? synthesis)?.id}
                />
              </Into>
            )}
            {!shown && !synthesis && (
              <Loaded from={others}>
                {() => (
                  <>
                    {id && <Note tone="warn">This analysis no longer exists.</Note>}
                    {!pools && syntheses.length === 0 && <NewAnalysis />}
                  </>
                )}
              </Loaded>
            )}
            {shown && (
              <ResultView
                key={shown.id}
                analysis={shown}
                sorting={value.sorting}
                conclusions={conclusions}
                checks={checks.value}
              >
                <NotPooled />
              </ResultView>
            )}
            {synthesis && <SynthesisView key={synthesis.id} synthesis={synthesis} />}
            {!shown && (pools || !isScoping) && <NotPooled />}
          </>
        )}
      </Loaded>
    </>
  );
}
