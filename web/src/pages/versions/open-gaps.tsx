import { useProject } from '../../api/context';
import { gapsOf, sectionsOf, type Parts } from '../../components/manuscript/model';
import { count } from '../../rules/format';
import { Note } from '../../ui/layout';

/** The manuscript's gaps that the console can fill. It has its size while loading. */
export function OpenGaps({ parts, error }: { parts?: Parts; error?: unknown }) {
  const { link } = useProject();
  const open =
    parts &&
    sectionsOf(parts)
      .flatMap(gapsOf)
      .filter(({ place }) => place !== 'authors').length;
  let text = error ? 'The manuscript could not be read.' : 'Reading the manuscript…';
  if (parts)
    text = open
      ? `The manuscript has ${count(open, 'gap')} that you can still fill.`
      : 'The records leave no gap in the manuscript.';
  return (
    <Note tone={error || open ? 'warn' : parts && 'good'}>
      <span class="grow" aria-busy={!parts && !error}>
        {text}
      </span>
      <a href={link('manuscript')}>See the manuscript</a>
    </Note>
  );
}
