import type { Client } from '@evidenced/client';
import { ok } from '../../api/project-api';
import { useRead } from '../../api/query';

/** What this server can mail, and whether the caller gets notices by mail. */
export const useMail = (client: Client) =>
  useRead(['mail'], async () => ok(await client.reads.get('/v1/me/mail', {})).value);
