import { useMemo } from 'preact/hooks';
import { svgElements } from '../../components/figures/svg';

export function PreviewPlot({ title, svg }: { title: string; svg: string }) {
  const figure = useMemo(() => svgElements(svg, ({ whole }) => <g>{whole()}</g>), [svg]);
  return (
    <div class="scroll plot" role="group" aria-label={`Forest plot of ${title}`} tabIndex={0}>
      {figure}
    </div>
  );
}
