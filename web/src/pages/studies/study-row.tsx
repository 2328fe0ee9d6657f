import type { Ref } from 'preact';
import { useProject } from '../../api/context';
import { titleOf } from '../../rules/format';
import { Highlighted } from '../../ui/highlighted';
import { Badge } from '../../ui/layout';
import type { Stage, Study } from '../../components/study/filters';
import { excerptOf, hitMatcher } from '../../components/study/hits';
import { furthestStage, OUTSIDE, screeningIn } from '../../components/study/status';
import { StatusBadge } from '../../components/study/status-badge';
import { NewBadge } from '../../components/versions/new-badge';

type Props = { study: Study; index: number; stage?: Stage; measure: Ref<HTMLTableRowElement> };

/** Without `stage`, the status is that of the last stage the study has reached. A row is taller if it shows hits. */
export function StudyRow({ study, index, stage, measure }: Props) {
  const { stages, link } = useProject();
  const shown = stage ?? furthestStage(study, stages);
  const reason = shown && screeningIn(study, shown)?.exclusionReason;
  const matcher = hitMatcher(study);
  const excerpt = excerptOf(study);
  return (
    <tr ref={measure} data-index={index} aria-rowindex={index + 2}>
      <td>
        <a
          href={link('studies', study.id)}
          class={study.hits?.length ? undefined : 'clamped'}
          title={titleOf(study)}
          dir="auto"
        >
          <Highlighted text={titleOf(study)} matcher={matcher} />
        </a>
        {excerpt && (
          <small class="clamped" dir="auto">
            <Highlighted {...excerpt} />
          </small>
        )}
        <div class="row tight">
          <NewBadge of={study} />
          {study.tags?.map(({ name }) => (
            <span class="tag">{name}</span>
          ))}
        </div>
      </td>
      <td>
        {[study.authors, study.journal].map(
          (text) =>
            text && (
              <small class={study.hits?.length ? 'clamped' : 'one-line'} title={text}>
                <Highlighted text={text} matcher={matcher} />
              </small>
            ),
        )}
      </td>
      <td>{study.year}</td>
      <td>
        {study.removed && <Badge tone="bad">Removed</Badge>}
        {shown && <StatusBadge study={study} stage={shown} />}
        {reason && (
          <small class="one-line" title={reason} dir="auto">
            {reason}
          </small>
        )}
        {shown && !stage && <small class="one-line">{shown.name}</small>}
        {study.stages?.some(({ position }) => position === 'linked') && (
          <small class="clamped">{OUTSIDE['linked']}</small>
        )}
      </td>
    </tr>
  );
}
