import { useEffect, useMemo, useRef } from 'preact/hooks';
import { svgElements } from '../../../components/figures/svg';
import { useQueryState } from '../../../ui/location';
import { useSourceLink, type Result, type Row } from './use-result';

/** The plot is one tab stop, however many studies it has. */
function moveFocus(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
  const rows = [...event.currentTarget.querySelectorAll('a')];
  const at = rows.findIndex((row) => row === event.target);
  const next = rows[{ ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: rows.length - 1 }[event.key] ?? -1];
  if (!next) return;
  event.preventDefault();
  next.focus();
}

/** Each study is a link to its sources. `?study=` marks the one that the person comes back from. */
export function Plot({ label, svg, result }: { label: string; svg: string; result: Result }) {
  const sourceLink = useSourceLink(result);
  const [{ study }] = useQueryState();
  const frame = useRef<HTMLDivElement>(null);
  useEffect(() => frame.current?.querySelector<SVGElement>('[aria-current=true]')?.focus(), [study]);

  function openNumber(event: MouseEvent, row: Row) {
    const target = event.target as Element;
    const part = target.closest('[data-part]')?.getAttribute('data-part');
    if (!part || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    location.assign(sourceLink(row, { part, value: target.textContent ?? '' }));
  }

  const figure = useMemo(
    () =>
      svgElements(svg, (index, children) => {
        const row = result.rows[index]!;
        return (
          <a
            href={sourceLink(row)}
            tabindex={-1}
            aria-current={row.studyId === study}
            onClick={(event) => openNumber(event, row)}
          >
            {children}
          </a>
        );
      }),
    [svg, result, study],
  );
  return (
    <div
      ref={frame}
      class="scroll plot"
      role="group"
      aria-label={label}
      aria-describedby="plot-keys"
      tabIndex={0}
      onKeyDown={moveFocus}
    >
      <small id="plot-keys">The up and down arrows choose a study, and Enter opens it.</small>
      {figure}
    </div>
  );
}
