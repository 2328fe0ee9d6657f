import { useProject } from '../../../api/context';
import { Button, Choice } from '../../../ui/controls';
import { Badge } from '../../../ui/layout';
import { useFirstItems } from '../../../ui/long-lists';
import type { Grouping, Statement } from './grouping';

/** What every list of statements on the page needs. */
export type Sorting = {
  grouping: Grouping;
  ticked: string[];
  onTick: (id: string) => void;
  /** Stores a statement with other members. Absent if the project cannot be changed. */
  store?: (statement: Statement) => Promise<unknown>;
};

function earlierPlace({ themes }: Grouping, themeIds: string[]): string {
  const names = themes.filter(({ id }) => themeIds.includes(id)).map(({ name }) => `“${name}”`);
  return names.length === 0 ? 'Keep aside' : `Keep in ${names.join(' and ')}`;
}

const STATEMENTS_AT_ONCE = 50;

export const useFirstStatements = (statements: Statement[]) =>
  useFirstItems(statements, STATEMENTS_AT_ONCE, 'statements');

type Props = { statements: ReturnType<typeof useFirstStatements>; sorting: Sorting };

export function StatementList({ statements: { shown, showAll }, sorting }: Props) {
  const { link } = useProject();
  const { grouping, ticked, onTick, store } = sorting;
  if (shown.length === 0) return null;
  return (
    <>
      <ul class="list theme-statements">
        {shown.map((statement) => {
          const { id, text, study, quotes, themeIds, example, beforeCorrection } = statement;
          return (
            <li key={id} class="row">
              <div class="grow">
                {store ? (
                  <Choice checked={ticked.includes(id)} onChange={() => onTick(id)}>
                    {text}
                  </Choice>
                ) : (
                  <p>{text}</p>
                )}
                {quotes.map((quote) => (
                  <blockquote>
                    “{quote.text}” <small>page {quote.page}</small>
                  </blockquote>
                ))}
              </div>
              <a href={link('studies', study.id)}>{study.label}</a>
              {beforeCorrection && <Badge tone="warn">Corrected</Badge>}
              {example && <Badge tone="info">In the text</Badge>}
              {store && beforeCorrection && (
                <Button
                  onClick={() =>
                    store({ ...statement, themeIds: beforeCorrection.themeIds, example: beforeCorrection.example })
                  }
                >
                  {earlierPlace(grouping, beforeCorrection.themeIds)}
                </Button>
              )}
              {store && themeIds.length > 0 && (
                <Button kind="quiet" onClick={() => store({ ...statement, example: !example })}>
                  {example ? 'Take out of the text' : 'Quote in the text'}
                </Button>
              )}
            </li>
          );
        })}
      </ul>
      {showAll}
    </>
  );
}
