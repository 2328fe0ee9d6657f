import type { Client } from '@evidenced/client';
import { ok } from '../api';
import { isSignedInByLink } from '../auth';
import { useRead } from '../ui/query';

/** Has no value for a person who signed in at a provider. */
export const useAccess = (client: Client) =>
  useRead(['access'], async () => ok(await client.reads.get('/v1/me/access', {})).value, {
    enabled: isSignedInByLink(),
  });
