import { useProject } from '../../api/context';
import type { Update } from '../../components/versions/use-update';
import { Button } from '../../ui/controls';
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
      {onStart && !isUpdated && (
        <Button
          confirm={`Start an update of “${version.name}”?`}
          consequences={[
            'Every completed stage is reopened. The PRISMA diagram, the checks and the manuscript count later searches as new.',
            ...(update && !update.savedAs ? [`This replaces the update of “${update.version.name}”.`] : []),
          ]}
          onClick={onStart}
        >
          Start an update
        </Button>
      )}
    </li>
  );
}
