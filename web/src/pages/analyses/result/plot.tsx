import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { svgElements } from '../../../components/figures/svg';
import { useQueryState } from '../../../ui/location';
import { useNeedsWholePage } from '../../../ui/long-lists';
import { indexOfClicked, numbersOf } from '../sources/numbers';
import { SourceBar } from '../sources/source-bar';
import { PlotRow } from './plot-row';
import { useSourceLink, type Result } from './use-result';

/** A screen's worth. */
const ROWS_AT_ONCE = 40;

/** `row` is an index into the result's rows, and `number` into that row's numbers. */
type Chosen = { row: number; number: number };

/** The cell that prints a source's number as it was entered, if one does. */
function cellOf(link: Element | null | undefined, part?: string, value?: string): Element | undefined {
  const cells = [...(link?.querySelectorAll(`[data-part="${part}"] text`) ?? [])];
  return cells.find((cell) => Number(cell.textContent!.replace('−', '-').replaceAll(',', '')) === Number(value));
}

/**
 * A click on a study or a number shows its source below the plot, and Enter opens its paper. The plot is one tab stop,
 * however many studies it has. `?study=` marks the one that the person comes back from.
 */
export function Plot({ label, svg, result }: { label: string; svg: string; result: Result }) {
  const sourceLink = useSourceLink(result);
  const [{ study }] = useQueryState();
  const frame = useRef<HTMLDivElement>(null);
  const [chosen, choose] = useState<Chosen>();
  const row = chosen && result.rows[chosen.row];
  const links = () => [...frame.current!.querySelectorAll<SVGElement>('a')];
  useEffect(() => frame.current?.querySelector<SVGElement>('[aria-current=true]')?.focus(), [study]);
  useEffect(() => choose(undefined), [svg]);
  // Outside the figure's elements, so that a long plot is not rendered again.
  useLayoutEffect(() => {
    const link = row && frame.current!.querySelector(`[data-index="${chosen.row}"]`);
    const { source, number } = (row && numbersOf(row)[chosen.number]) ?? {};
    const marked = [link, cellOf(link, source?.part, number?.value)];
    marked.forEach((element) => element?.classList.add('chosen'));
    return () => marked.forEach((element) => element?.classList.remove('chosen'));
  }, [chosen]);

  function onKeyDown(event: KeyboardEvent) {
    const all = links();
    const at = all.findIndex((link) => link === event.target);
    const next = all[{ ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: all.length - 1 }[event.key] ?? -1];
    const step = chosen && { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (next) {
      const index = Number(next.dataset['index']);
      next.focus();
      choose({ row: index, number: numbersOf(result.rows[index])[chosen?.number ?? 0] ? (chosen?.number ?? 0) : 0 });
    } else if (step && !event.altKey && numbersOf(row)[chosen.number + step])
      choose({ ...chosen, number: chosen.number + step });
    else if (event.key === 'Escape') choose(undefined);
    else return;
    event.preventDefault();
  }

  function onClick(event: MouseEvent, index: number) {
    const target = event.target as Element;
    // Enter clicks the link itself, and a pointer something in it.
    if (target === event.currentTarget || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    const part = target.closest('[data-part]')?.getAttribute('data-part') ?? undefined;
    (event.currentTarget as SVGElement).focus({ preventScroll: true });
    choose({ row: index, number: indexOfClicked(result.rows[index], { part, value: target.textContent ?? '' }) });
  }

  const isWhole = useNeedsWholePage();
  const figure = useMemo(() => {
    let position = 0;
    return svgElements(svg, (drawn) => (
      <PlotRow
        row={drawn}
        href={sourceLink(result.rows[drawn.index]!)}
        isCurrent={result.rows[drawn.index]!.studyId === study}
        isFar={!isWhole && position++ >= ROWS_AT_ONCE}
        onClick={(event) => onClick(event, drawn.index)}
        onFocusedCells={() => choose((same) => same && { ...same })}
      />
    ));
  }, [svg, result, study, isWhole]);
  return (
    <>
      <div
        ref={frame}
        class="scroll plot"
        role="group"
        aria-label={label}
        aria-describedby="plot-keys"
        tabIndex={0}
        onKeyDown={onKeyDown}
      >
        <small id="plot-keys">The arrows choose a study and a number, and Enter opens its paper.</small>
        {figure}
      </div>
      {row && <SourceBar result={result} row={row} index={chosen.number} onClose={() => choose(undefined)} />}
    </>
  );
}
