import type { Client } from '@evidenced/client';
import { ok } from '../../api/project-api';
import { hasLinks } from '../../api/auth';
import { useRead } from '../../api/query';

/** The value is null without built-in sign-in. */
export const useAccount = (client: Client) =>
  useRead(['account'], async () => (hasLinks() ? ok(await client.reads.get('/v1/me/sign-in', {})).value : null));
