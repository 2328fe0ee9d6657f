import type { Client } from '@evidenced/client';
import { ok } from '../../api/project-api';
import { isSignedInByLink } from '../../api/auth';
import { useRead } from '../../api/query';

/** Has no value for a person who signed in at a provider. */
export const useAccess = (client: Client) =>
  useRead(['access'], async () => ok(await client.reads.get('/v1/me/access', {})).value, {
    enabled: isSignedInByLink(),
  });
