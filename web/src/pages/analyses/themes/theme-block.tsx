import { useState } from 'preact/hooks';
import { count } from '../../../rules/format';
import { Button } from '../../../ui/controls';
import { Block } from './block';
import { movedUp, withoutTheme, withTheme, type Grouping, type Statement, type Theme } from './grouping';
import { StatementList, useFirstStatements, type Sorting } from './statement-list';
import { ThemeDialog } from './theme-dialog';

type Props = {
  theme: Theme;
  studyCount: number;
  statements: Statement[];
  sorting: Sorting;
  save: (grouping: Grouping) => Promise<unknown>;
};

export function ThemeBlock({ theme, studyCount, statements, sorting, save }: Props) {
  const [isEditing, setEditing] = useState(false);
  const { grouping, store } = sorting;
  const listed = useFirstStatements(statements);
  const actions = store && (
    <>
      <Button onClick={() => setEditing(true)}>Describe</Button>
      {grouping.themes[0]!.id !== theme.id && (
        <Button kind="quiet" onClick={() => save(movedUp(grouping, theme.id))}>
          Move up
        </Button>
      )}
      <Button
        kind="quiet"
        confirm={`Delete the theme “${theme.name}”?`}
        consequences={['Its text is deleted. Statements that are in no other theme have to be grouped again.']}
        onClick={() => save(withoutTheme(grouping, theme.id))}
      >
        Delete the theme
      </Button>
    </>
  );
  return (
    <Block title={theme.name} actions={actions}>
      <p class="muted">
        {count(studyCount, 'study', 'studies')}
        {!theme.text && ' · Not described yet'}
      </p>
      {theme.text && <p class="theme-text">{theme.text}</p>}
      <StatementList statements={listed} sorting={sorting} />
      {isEditing && (
        <ThemeDialog
          theme={theme}
          onSave={(edited) => save(withTheme(grouping, edited))}
          onClose={() => setEditing(false)}
        />
      )}
    </Block>
  );
}
