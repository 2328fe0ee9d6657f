import type { Ref } from 'preact';
import { useProject } from '../context';
import { titleOf } from '../ui/format';
import { Badge } from '../ui/layout';
import type { Stage, Study } from './filters';
import { furthestStage, OUTSIDE } from './status';
import { StatusBadge } from './status-badge';

type Props = { study: Study; index: number; stage?: Stage; measure: Ref<HTMLTableRowElement> };

/** Without `stage`, the status is that of the last stage the study has reached. */
export function StudyRow({ study, index, stage, measure }: Props) {
  const { stages, link } = useProject();
  const shown = stage ?? furthestStage(study, stages);
  return (
    <tr ref={measure} data-index={index} aria-rowindex={index + 2}>
      <td>
        <a href={link('studies', study.id)} dir="auto">
          {titleOf(study)}
        </a>
        <div class="row tight">
          {study.journal && <small>{study.journal}</small>}
          {study.tags?.map(({ name }) => (
            <span class="tag">{name}</span>
          ))}
        </div>
      </td>
      <td>
        <small class="clamped">{study.authors}</small>
      </td>
      <td>{study.year}</td>
      <td>
        {study.removed && <Badge tone="bad">Removed</Badge>}
        {shown && <StatusBadge study={study} stage={shown} />}
        {shown && !stage && <small class="clamped">{shown.name}</small>}
        {study.stages?.some(({ position }) => position === 'linked') && (
          <small class="clamped">{OUTSIDE['linked']}</small>
        )}
      </td>
    </tr>
  );
}
