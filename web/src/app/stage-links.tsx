import { useLocation } from 'wouter-preact';
import { useProject } from '../api/context';
import { SideLink } from '../ui/side-link';

/** The side list's link to the settings of each stage. */
export function StageLinks() {
  const { stages, link } = useProject();
  const [path] = useLocation();
  return (
    <>
      <p class="eyebrow">Stages</p>
      {stages.map(({ id, name, profileId }) => (
        <SideLink
          key={id}
          href={link('stages', id)}
          icon={profileId ? 'screening' : 'extraction'}
          isCurrent={path.endsWith(id)}
        >
          {name}
        </SideLink>
      ))}
      <SideLink
        href={link(stages.length > 0 ? 'new-stage' : 'stages')}
        icon="plus"
        isCurrent={/\/(new-stage|stages)$/.test(path)}
      >
        Add a stage
      </SideLink>
    </>
  );
}
