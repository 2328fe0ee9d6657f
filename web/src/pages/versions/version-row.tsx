import { useProject } from '../../api/context';
import { StartUpdateButton } from '../../components/versions/start-update-button';
import type { Update } from '../../components/versions/use-update';
import { Badge } from '../../ui/layout';
import { versionFacts, type Version } from './wording';

type Props = { version: Version; update: Update | null; onStart?: () => Promise<void> };

export function VersionRow({ version, update, onStart }: Props) {
  const { link } = useProject();
  const isUpdated = update?.version.id === version.id;
  return (
    <li class="row">
      <div class="grow">
        <a href={link('versions', version.id)}>
          <strong>{version.name}</strong>
        </a>{' '}
        {isUpdated && !update.savedAs && <Badge tone="info">Being updated</Badge>}{' '}
        {!version.complete && <Badge tone="warn">Numbers not final</Badge>}
        <p class="muted">
          {versionFacts(version)}
          {version.recomputed && ' · A frozen PRISMA report, so its results are recomputed'}
        </p>
      </div>
      <a href={link('versions', version.id, 'changes')}>Changes since</a>
      {onStart && !isUpdated && <StartUpdateButton name={version.name} update={update} onStart={onStart} />}
    </li>
  );
}
