import type { Client } from '@evidenced/client';
import { useAccess } from '../../components/account/access';

export function ServerLink({ client }: { client: Client }) {
  return useAccess(client).value?.serverAdministrator ? <a href="#/server">Server</a> : null;
}
