import { sizeOf, svgUrl } from '../exports/raster';
import { anchorOf } from './jump-link';
import { altText, type Figure } from './model';
import { Runs } from './runs';

export function ManuscriptFigure({ figure }: { figure: Figure }) {
  return (
    <figure id={anchorOf('item', figure.id)} tabIndex={-1}>
      <div class="manuscript-scroll" tabIndex={0} role="group" aria-label={figure.label}>
        {figure.pages.map(({ svg }, at) => (
          <img src={svgUrl(svg)} alt={altText(figure, at)} {...sizeOf(svg)} />
        ))}
      </div>
      <figcaption>
        <strong>{figure.label}.</strong> <Runs runs={figure.caption} />
      </figcaption>
    </figure>
  );
}
