import type { Client, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useAccess } from '../../components/account/access';
import { Button } from '../../ui/controls';
import { dateTime } from '../../rules/format';
import { Badge, Card, ErrorNote } from '../../ui/layout';
import { useRead } from '../../api/query';
import { NewToken } from './new-token';
import { TokenForm } from './token-form';
import { trackedCall } from '../../api/commands';

async function loadProjectNames(client: Client): Promise<Map<string, string>> {
  const names = new Map<string, string>();
  for await (const { id, name } of client.reads.each('/v1/projects', {})) names.set(id, name);
  return names;
}

export function TokensCard({ client }: { client: Client }) {
  const { value: access, error } = useAccess(client);
  const { value: projects, error: projectsError } = useRead(['project-names'], () => loadProjectNames(client));
  const [isAdding, setAdding] = useState(false);
  const [created, setCreated] = useState<{ id: string; token: string; project: string } | null>(null);
  async function create(request: Schemas['PersonalTokenRequest']) {
    const receipt = await trackedCall<Schemas['PersonalTokenReceipt']>('Create a token', () =>
      client.personalTokens.create(request),
    );
    setCreated({ ...receipt, project: request.projectId });
    setAdding(false);
  }
  async function revoke(id: string) {
    await trackedCall('Revoke a token', () => client.personalTokens.revoke(id));
    if (created?.id === id) setCreated(null);
  }
  if (!access || !projects) return <ErrorNote error={error ?? projectsError} />;
  return (
    <Card
      title="Personal tokens"
      actions={
        projects.size > 0 && <Button onClick={() => setAdding(!isAdding)}>{isAdding ? 'Cancel' : 'New token'}</Button>
      }
    >
      <p>
        A token lets R or a script work in one project as you. See the{' '}
        <a href="reference.html" target="_blank">
          API reference
        </a>
        .
      </p>
      {isAdding && <TokenForm projects={projects} onCreate={create} />}
      {created && <NewToken token={created.token} project={created.project} />}
      <ul class="list">
        {access.tokens.map((token) => (
          <li class="row" key={token.id}>
            <div class="grow">
              <p>{token.name}</p>
              <small>
                {projects.get(token.projectId) ?? 'A former project'}, until {dateTime(token.expiresAt)}
              </small>
              <details>
                <summary>For scripts</summary>
                <small>Project id: {token.projectId}</small>
              </details>
            </div>
            <Badge tone={token.readOnly ? undefined : 'warn'}>{token.readOnly ? 'Read-only' : 'Can write'}</Badge>
            <Button confirm={`Revoke “${token.name}”? Scripts that use it will stop.`} onClick={() => revoke(token.id)}>
              Revoke
            </Button>
          </li>
        ))}
      </ul>
    </Card>
  );
}
