import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { Loaded, Note, Page } from '../../ui/layout';
import { Proposals } from './proposals/proposals';
import { NotPooled } from './result/not-pooled';
import { ResultView } from './result/result-view';
import { ROLE_NAMES, roleOf } from './role';
import { comparisonText, nameText } from './wording';

/** Without an `id`, the first analysis, or the proposals until there is one. */
export function AnalysesPage({ id }: { id?: string }) {
  const { link, archived } = useProject();
  const list = useGet('/analyses', {});
  const origin = useGet('', {}).value?.origin;
  const shown = list.value?.items.find((each) => !id || each.id === id);
  const actions = !archived && list.value?.items[0] && (
    <div class="row">
      <a class="button" href={link(shown ? `arms?analysis=${shown.id}` : 'arms')}>
        Group the arms
      </a>
      <a class="button" href={link(shown ? `outcomes?analysis=${shown.id}` : 'outcomes')}>
        Group outcomes and times
      </a>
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
            {id && !shown && <Note tone="warn">This analysis no longer exists.</Note>}
            {items.length === 0 && <Proposals />}
            {items.some((each) => each !== shown) && (
              <div class="row tight analysis-list" role="group" aria-label="Analyses">
                {items.map((each) => (
                  <a
                    key={each.id}
                    class="button"
                    href={link('analyses', each.id)}
                    aria-current={each === shown && 'page'}
                  >
                    {nameText(each.definition)} <small>{comparisonText(each.definition, sorting)}</small>
                    {roleOf(each.definition) !== 'main' && <small>{ROLE_NAMES[roleOf(each.definition)]}</small>}
                  </a>
                ))}
              </div>
            )}
            {shown && <ResultView key={shown.id} analysis={shown} sorting={sorting} />}
            <NotPooled />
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
