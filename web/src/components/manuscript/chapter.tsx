// A chapter of a manuscript as HTML. It needs no query or router. Its styles are in manuscript.css.
import { useContext } from 'preact/hooks';
import { ManuscriptFigure } from './figure';
import { anchorOf, type Chapter } from './pages';
import { drawnAtOnce } from './preview';
import { doiUrl, printable, shownText, type Block, type Figure, type Reference, type Run } from './model';
import { GapLinkContext, PartContext, Runs } from './runs';
import { ManuscriptTable } from './table';

function References({ references }: { references: Reference[] }) {
  const part = useContext(PartContext);
  return (
    <ol>
      {references.map(({ number, text, doi }) => (
        <li id={anchorOf(part, number)} value={number} tabIndex={-1}>
          {shownText(text)}{' '}
          {doi && (
            <a href={doiUrl(printable(doi))} rel="noreferrer" target="_blank">
              doi:{doi}
            </a>
          )}
        </li>
      ))}
    </ol>
  );
}

/** Consecutive list items are one group. Every other block is a group of its own. */
function grouped(blocks: Block[]): Block[][] {
  const groups: Block[][] = [];
  for (const [at, block] of blocks.entries()) {
    if (block.kind === 'listItem' && blocks[at - 1]?.kind === 'listItem') groups.at(-1)!.push(block);
    else groups.push([block]);
  }
  return groups;
}

function Group({ blocks, references, drawn }: { blocks: Block[]; references: Reference[]; drawn: Set<Figure> }) {
  const { kind, runs, text, table, figure } = blocks[0]!;
  if (table) return <ManuscriptTable table={table} />;
  if (figure) return <ManuscriptFigure figure={figure} isDrawnAtOnce={drawn.has(figure)} />;
  if (kind === 'references') return <References references={references} />;
  if (kind === 'verbatim') return <pre>{printable(text ?? '')}</pre>;
  if (kind === 'listItem')
    return (
      <ul>
        {blocks.map((item) => (
          <li>
            <Runs runs={item.runs} />
          </li>
        ))}
      </ul>
    );
  return (
    <p>
      <Runs runs={runs} />
    </p>
  );
}

type Props = {
  chapter: Chapter;
  /** The id of the section that the reader asked for, whose figures come first. */
  wanted?: string;
  references: Reference[];
  /** The address of the page that fills a gap, if it has one. */
  gapLink?: (gap: Run, sectionId: string) => string | undefined;
};

const HEADINGS = ['h2', 'h3', 'h4'] as const;

export function ManuscriptChapter({ chapter: { part, sections }, wanted, references, gapLink }: Props) {
  const drawn = new Set([...drawnAtOnce(sections), ...drawnAtOnce(sections.filter(({ id }) => id === wanted))]);
  return (
    <article class="manuscript">
      <PartContext.Provider value={part}>
        {sections.map(({ id, level, title, blocks }) => {
          const Heading = HEADINGS[level - 1] ?? 'h5';
          return (
            <GapLinkContext.Provider key={id} value={(gap) => gapLink?.(gap, id)}>
              <Heading id={anchorOf('item', id)} tabIndex={-1}>
                {shownText(title)}
              </Heading>
              {grouped(blocks).map((group) => (
                <Group blocks={group} references={references} drawn={drawn} />
              ))}
            </GapLinkContext.Provider>
          );
        })}
      </PartContext.Provider>
    </article>
  );
}
