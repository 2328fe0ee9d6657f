import { useProject } from '../../../api/context';
import { useGradeSummary } from '../../../components/grade/use-summary';
import { Button } from '../../../ui/controls';
import { Note } from '../../../ui/layout';
import { useQueryState } from '../../../ui/location';
import type { ViewProps } from '../syntheses/kind';
import { DataTab } from './data-tab';
import { ratedRowsOf } from './rated-rows';
import { ResultsTab } from './results-tab';
import { RunHeading } from './run-heading';
import { RunPanel } from './run-panel';
import { scriptPaths } from './run';
import { ScriptText } from './script-text';
import { TextTab } from './text-tab';

const TABS = { results: 'Results', text: 'Your text and method', data: 'Data that it read', script: 'Script' };

export function ScriptView(props: ViewProps) {
  const { result, update } = props;
  const { link, archived } = useProject();
  const { id, definition } = result.synthesis;
  const run = result.script!;
  const rated = ratedRowsOf(useGradeSummary(run.values.length > 0).value, id, run);
  const scripts = scriptPaths(definition.script);
  const labels = { ...TABS, ...(!run.hasRun && { data: 'Data' }) };
  const tabs = (Object.keys(TABS) as (keyof typeof TABS)[]).filter(
    (each) => (each !== 'script' || scripts.length > 0) && (each !== 'results' || run.hasRun),
  );
  const [asked] = useQueryState();
  const tab = tabs.find((each) => each === asked['tab']) ?? (run.hasRun ? 'results' : 'data');
  return (
    <section class="stack analysis own-script">
      <RunHeading {...props} />
      <RunPanel {...props} ratingCount={rated.filter(({ row }) => row.rating).length} />
      {result.retractions && <Note tone="warn">{result.retractions.text}</Note>}
      {definition.script?.needsRereading && (
        <Note tone="warn">
          <span class="grow">
            The results have changed since <a href={`${link('syntheses', id)}?tab=text`}>your text</a> was written. Read
            it again.
          </span>
          <Button disabled={archived} onClick={() => update(definition, { textReread: true })}>
            The text is still right
          </Button>
        </Note>
      )}
      <nav class="tabs" aria-label="Parts of the run">
        {tabs.map((each) => (
          <a key={each} href={`${link('syntheses', id)}?tab=${each}`} aria-current={each === tab && 'page'}>
            {labels[each]}
          </a>
        ))}
      </nav>
      {tab === 'results' && <ResultsTab {...props} rated={rated} />}
      {/* It stays mounted, so that a look at the values loses no typing. */}
      <div hidden={tab !== 'text'}>
        <TextTab {...props} />
      </div>
      {tab === 'data' && <DataTab result={result} />}
      {tab === 'script' && scripts.map((path) => <ScriptText key={path} synthesis={result.synthesis} path={path} />)}
    </section>
  );
}
