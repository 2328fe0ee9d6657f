import { useState } from 'preact/hooks';
import { count } from '../../rules/format';
import { LoadingNote } from '../../ui/layout';
import { sizeOf, svgUrl } from '../exports/raster';
import { anchorOf } from './pages';
import { altText, lacksDrawing, type Figure } from './model';
import { Runs } from './runs';
import { ShowButton } from './show-button';

/** Each page is added when the one before it has loaded or failed, so that the tab responds in between. */
function Pages({ figure, from }: { figure: Figure; from: number }) {
  const [isSettled, setSettled] = useState(false);
  const settle = () => setTimeout(setSettled, 0, true);
  const svg = figure.pages[from]?.svg;
  if (!svg) return null;
  return (
    <>
      <img src={svgUrl(svg)} alt={altText(figure, from)} {...sizeOf(svg)} onLoad={settle} onError={settle} />
      {isSettled && <Pages figure={figure} from={from + 1} />}
    </>
  );
}

export function ManuscriptFigure({ figure, isDrawnAtOnce }: { figure: Figure; isDrawnAtOnce: boolean }) {
  const [isAsked, setAsked] = useState(false);
  const isDrawn = isDrawnAtOnce || isAsked;
  return (
    <figure id={anchorOf('item', figure.id)} tabIndex={-1}>
      {isDrawn ? (
        <div class="manuscript-scroll" tabIndex={0} role="group" aria-label={figure.label}>
          {lacksDrawing(figure) ? <LoadingNote /> : <Pages figure={figure} from={0} />}
        </div>
      ) : (
        <ShowButton onShow={() => setAsked(true)}>
          Show {figure.label} ({count(figure.pages.length, 'page')})
        </ShowButton>
      )}
      <figcaption>
        <strong>{figure.label}.</strong> <Runs runs={figure.caption} />
      </figcaption>
    </figure>
  );
}
