import { useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { count, toggled } from '../../../rules/format';
import { Button } from '../../../ui/controls';
import { Empty, Note } from '../../../ui/layout';
import { SynthesisDownloads } from '../syntheses/synthesis-downloads';
import type { ViewProps } from '../syntheses/kind';
import { Block } from './block';
import { matches, withStatements, type Grouping } from './grouping';
import { StatementList, useFirstStatements, type Sorting } from './statement-list';
import { ThemeBlock } from './theme-block';
import { ThemeToolbar } from './theme-toolbar';

export function ThemesView({ result, update }: ViewProps) {
  const { link, archived } = useProject();
  const [ticked, setTicked] = useState<string[]>([]);
  const [filter, setFilter] = useState('');
  const { definition } = result.synthesis;
  const grouping = definition.themes!;
  const { statements, ungroupedCount, studiesNotFinal } = result.themes!;
  const save = (themes: Grouping) => update({ ...definition, themes });
  const sorting: Sorting = {
    grouping,
    ticked,
    onTick: (id) => setTicked(toggled(ticked, id)),
    store: archived ? undefined : (statement) => save(withStatements(grouping, [statement])),
  };
  const shown = statements.filter((statement) => matches(statement, filter));
  const waiting = useFirstStatements(shown.filter(({ grouped }) => !grouped));
  const aside = useFirstStatements(shown.filter(({ grouped, themeIds }) => grouped && themeIds.length === 0));
  const chosen = statements.filter(({ id }) => ticked.includes(id));
  const tickWaiting = () => setTicked([...new Set([...ticked, ...waiting.shown.map(({ id }) => id)])]);
  return (
    <>
      {studiesNotFinal > 0 && (
        <Note tone="warn">
          <span class="grow">
            {count(studiesNotFinal, 'study has', 'studies have')} no final answers yet, so statements may be missing.
          </span>
          <a href={link('comparisons')}>Compare and finalise them</a>
        </Note>
      )}
      {statements.length === 0 ? (
        <Empty>No study has a final answer to this question yet.</Empty>
      ) : (
        <input
          type="search"
          aria-label="Find statements"
          placeholder="Find statements, quotes or studies"
          value={filter}
          onInput={(event) => setFilter(event.currentTarget.value)}
        />
      )}
      {ungroupedCount > 0 && (
        <Block title="To group" actions={!archived && <Button onClick={tickWaiting}>Tick all shown</Button>}>
          <p class="muted">
            {count(ungroupedCount, 'statement is', 'statements are')} new or corrected. Tick those that belong together,
            and name their theme.
          </p>
          <StatementList statements={waiting} sorting={sorting} />
        </Block>
      )}
      {grouping.themes.map((theme, at) => (
        <ThemeBlock
          key={theme.id}
          theme={theme}
          studyCount={result.summary.groups[at]!.studies.length}
          statements={shown.filter(({ themeIds }) => themeIds.includes(theme.id))}
          sorting={sorting}
          save={save}
        />
      ))}
      {aside.shown.length > 0 && (
        <Block title="Set aside">
          <StatementList statements={aside} sorting={sorting} />
        </Block>
      )}
      <SynthesisDownloads result={result} />
      {chosen.length > 0 && (
        <ThemeToolbar grouping={grouping} ticked={chosen} save={save} onUntick={() => setTicked([])} />
      )}
    </>
  );
}
