import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import type { Study } from '../../components/study/filters';
import { StudyTags } from '../../components/study/study-tags';
import { authorYear, titleOf } from '../../rules/format';
import { Icon } from '../../ui/icon';
import { Badge, PageTitle } from '../../ui/layout';
import { StudyMenu } from './study-menu';

type Props = { study: Study; actions: ComponentChildren; children: ComponentChildren };

/** The study's name, title and tags. The children follow them. */
export function StudyHead({ study, actions, children }: Props) {
  const { hasRole, archived } = useProject();
  const [isTagging, setTagging] = useState(false);
  return (
    <div class="dossier-head">
      <div class="row">
        <small class="grow" dir="auto">
          {[authorYear(study), study.customId].filter(Boolean).join(' · ')}{' '}
          {(study.retracted || study.retraction) && <Badge tone="bad">Retracted</Badge>}{' '}
          {study.concern && <Badge tone="warn">Expression of concern</Badge>}
        </small>
        {actions}
        {!study.removed && !archived && (
          <button type="button" class="quiet" aria-expanded={isTagging} onClick={() => setTagging(!isTagging)}>
            <Icon name="tag" /> Tag
          </button>
        )}
        {!archived && hasRole('admin') && <StudyMenu study={study} />}
      </div>
      <div dir="auto">
        <PageTitle title={titleOf({ title: study.title })} />
      </div>
      {!study.removed && <StudyTags study={study.id} hidesForm={!isTagging} />}
      {children}
    </div>
  );
}
