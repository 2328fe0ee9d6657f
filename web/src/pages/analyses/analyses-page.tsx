import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { Loaded, Note, Page } from '../../ui/layout';
import { NewAnalysis } from './proposals/new-analysis';
import { useRestrictionText } from '../../components/plots/use-restriction-text';
import { NotPooled } from './result/not-pooled';
import { ResultView } from './result/result-view';
import { ROLE_NAMES, roleOf } from './role';
import { kindOf } from './syntheses/kinds';
import { SynthesisView } from './syntheses/synthesis-view';
import { useSynthesisNames } from './syntheses/use-names';
import { comparisonText, nameText } from './wording';

/** `id` is an analysis or a synthesis. Without it, the first of them, or the proposals until there is one. */
export function AnalysesPage({ id }: { id?: string }) {
  const { link, archived } = useProject();
  const list = useGet('/analyses', {});
  const others = useGet('/syntheses', {});
  const syntheses = others.value?.items ?? [];
  const nameOf = useSynthesisNames(syntheses);
  const { keptOf } = useRestrictionText(list.value?.items);
  const isScoping = useGet('/protocol', {}, { statementsOnly: true }).value?.statements.kind === 'scoping';
  const origin = useGet('', {}).value?.origin;
  const shown = list.value?.items.find((each) => !id || each.id === id);
  const synthesis = shown ? undefined : syntheses.find((each) => !id || each.id === id);
  const pools = Boolean(list.value?.items[0]);
  const actions = !archived && (pools || syntheses.length > 0) && (
    <div class="row">
      {pools && !synthesis && (
        <>
          <a class="button" href={link(shown ? `arms?analysis=${shown.id}` : 'arms')}>
            Group the arms
          </a>
          <a class="button" href={link(shown ? `outcomes?analysis=${shown.id}` : 'outcomes')}>
            Group outcomes and times
          </a>
        </>
      )}
      <a class="button" href={link('analyses', 'proposals')}>
        New analysis
      </a>
    </div>
  );
  return (
    <Page title="Analyses" actions={actions}>
      <Loaded from={list}>
        {({ items, sorting }) => (
          <>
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
            {[...items, ...syntheses].some((each) => each !== (shown ?? synthesis)) && (
              <div class="row tight analysis-list" role="group" aria-label="Analyses">
                {items.map((each) => (
                  <a
                    key={each.id}
                    class="button"
                    href={link('analyses', each.id)}
                    aria-current={each === shown && 'page'}
                  >
                    {nameText(each.definition)} <small>{comparisonText(each.definition, sorting)}</small>
                    {each.definition.restrictions?.[0] && <small> · {keptOf(each.definition)}</small>}
                    {roleOf(each.definition) !== 'main' && <small> · {ROLE_NAMES[roleOf(each.definition)]}</small>}
                  </a>
                ))}
                {syntheses.map((each) => (
                  <a
                    key={each.id}
                    class="button"
                    href={link('syntheses', each.id)}
                    aria-current={each === synthesis && 'page'}
                  >
                    {nameOf(each.definition)} <small>{kindOf(each.definition)?.label}</small>
                  </a>
                ))}
              </div>
            )}
            {shown && <ResultView key={shown.id} analysis={shown} sorting={sorting} />}
            {synthesis && <SynthesisView key={synthesis.id} synthesis={synthesis} />}
            {(pools || !isScoping) && <NotPooled />}
            {origin && (
              <p>
                <a href={link('import-report')}>Import report</a>: how {origin.fileName || 'the file'} was read, and
                what was not taken.
              </p>
            )}
          </>
        )}
      </Loaded>
    </Page>
  );
}
