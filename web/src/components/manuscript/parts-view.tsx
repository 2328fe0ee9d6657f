import type { ComponentChildren } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { useLocation } from 'wouter-preact';
import { Icon } from '../../ui/icon';
import { Badge } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { useSectionInView } from '../../ui/section-in-view';
import { Into } from '../../ui/slot';
import { ManuscriptChapter } from './chapter';
import { AnchorContext } from './jump-link';
import { figuresOf, lacksDrawing, listsFindings, shownText, type Parts, type Run, type Section } from './model';
import { Outline } from './outline';
import { anchorOf, chaptersOf, nextWithGap, pagesOf, sectionsOfAnchors, type Chapter } from './pages';

type Props = {
  parts: Parts;
  /** Only for the draft: the address of the page that fills a gap, if it has one. */
  gapLink?: (gap: Run, sectionId: string) => string | undefined;
  /** Only for the draft: the page that lists what is to fix, in place of that section. */
  checksLink?: string;
  /** Only for the draft: called when the chapter that is shown has figures without their drawings. */
  onLacksFigures?: () => void;
  /** Notes above the text. */
  children?: ComponentChildren;
};

/** The chapter with the section that `?section=` names, and the outline. `?at=` is a table, figure or reference in it. */
export function PartsView({ parts, gapLink, checksLink, onLacksFigures, children }: Props) {
  const [path] = useLocation();
  const [{ section: wanted, at: anchor, ...kept }] = useQueryState();
  const isShown = (section: Section) => !checksLink || !listsFindings(section);
  const pages = useMemo(() => pagesOf(parts).filter(({ section }) => isShown(section)), [parts]);
  const chapters = useMemo(() => chaptersOf(parts).filter(({ sections }) => sections.every(isShown)), [parts]);
  const anchors = useMemo(() => sectionsOfAnchors(parts), [parts]);
  const id = anchors.get(anchorOf('item', wanted ?? ''));
  const at = Math.max(
    0,
    chapters.findIndex(({ sections }) => sections.some((section) => section.id === id)),
  );
  const [previous, chapter, next] = [chapters[at - 1], chapters[at], chapters[at + 1]];
  const lacksFigures = figuresOf(chapter?.sections ?? []).some(lacksDrawing);
  useEffect(() => void (lacksFigures && onLacksFigures?.()), [lacksFigures]);
  const headingOf = ({ section }: { section: Section }) => anchorOf('item', section.id);
  const own = pages.filter(({ section }) => chapter?.sections.includes(section));
  const inView = useSectionInView(own.map(headingOf), id && anchorOf('item', id), anchor);
  const page = own.find((each) => headingOf(each) === inView);
  const addressOf = (query: Record<string, string>) =>
    `#${path}?${new URLSearchParams({ ...(kept as object), ...query })}`;
  const linkTo = (section: Section) => addressOf({ section: section.id });
  const titleOf = ({ sections }: Chapter) => shownText(sections[0]!.title);
  const anchorLink = (to: string) => (anchors.has(to) ? addressOf({ section: anchors.get(to)!, at: to }) : undefined);
  const withGap = page && nextWithGap(pages, pages.indexOf(page));
  return (
    <>
      <Into slot="side">
        <p class="side-title">Manuscript</p>
        {checksLink && parts.paper.sections.some(listsFindings) && (
          <a class="item" href={checksLink}>
            <Icon name="warning" />
            <span class="grow">Checks</span> <Badge tone="warn">To fix</Badge>
          </a>
        )}
        <Outline pages={pages} shown={page} linkTo={({ section }) => linkTo(section)} />
      </Into>
      <p class="eyebrow manuscript-place">
        {chapter?.part === 'supplement' && 'Supplement · '}Written from the review’s records
      </p>
      {children}
      <AnchorContext.Provider value={anchorLink}>
        {chapter && (
          <ManuscriptChapter
            key={chapter.sections[0]!.id}
            chapter={chapter}
            wanted={id}
            references={parts[chapter.part].references}
            gapLink={gapLink}
          />
        )}
      </AnchorContext.Provider>
      <div class="row tight page-foot" role="group" aria-label="Parts">
        {previous && (
          <a class="button quiet" href={linkTo(previous.sections[0]!)} rel="prev">
            <Icon name="left" /> {titleOf(previous)}
          </a>
        )}
        {next && (
          <a class="button quiet" href={linkTo(next.sections[0]!)} rel="next">
            {titleOf(next)} <Icon name="right" />
          </a>
        )}
        {withGap && withGap !== page && (
          <a class="button" href={linkTo(withGap.section)}>
            Next gap
          </a>
        )}
      </div>
    </>
  );
}
