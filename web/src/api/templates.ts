// The service's form templates.
import type { Client, Schemas } from '@evidenced/client';
import { ok } from './failure';
import { useRead, type Loading } from './query';

/** They change only with a release, so they are kept, and no command reads them again. */
export const useTemplates = (client: Client): Loading<Schemas['FormTemplates']> =>
  useRead(['form templates'], async () => ok(await client.reads.get('/v1/form-templates', {})).value, {
    project: 'service',
    gcTime: Infinity,
    meta: { isSnapshot: true },
  });
