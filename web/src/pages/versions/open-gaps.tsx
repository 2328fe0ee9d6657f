import { useProject } from '../../api/context';
import { gapsOf, sectionsOf } from '../../components/manuscript/model';
import { useDraft } from '../../components/manuscript/use-draft';
import { count } from '../../rules/format';
import { Note } from '../../ui/layout';

/** The manuscript's gaps that the console can fill. It has its size while loading. */
export function OpenGaps() {
  const { link } = useProject();
  const { value, error } = useDraft();
  const open =
    value &&
    sectionsOf(value.parts)
      .flatMap(gapsOf)
      .filter(({ place }) => place !== 'authors').length;
  let text = error ? 'The manuscript could not be read.' : 'Reading the manuscript…';
  if (value)
    text = open
      ? `The manuscript has ${count(open, 'gap')} that you can still fill.`
      : 'The records leave no gap in the manuscript.';
  return (
    <Note tone={error || open ? 'warn' : value && 'good'}>
      <span class="grow">{text}</span>
      <a href={link('manuscript')}>See the manuscript</a>
    </Note>
  );
}
